---
# A cluster of its own, on the oldest supported Kafka: three combined nodes without TLS, and a monitoring host. For another one:
#   KRAFTOPS_INVENTORY=five_controllers KRAFTOPS_KAFKA=4.3.2 tools/molecule test -s migrate
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${KRAFTOPS_ROOT}/inventories/${KRAFTOPS_INVENTORY:-secured}
        - --inventory=${KRAFTOPS_RUN}/migrate/connection.yml
        - --extra-vars=@${KRAFTOPS_ARTIFACTS}/vars.yml
        - --extra-vars={"kafka_version":"${KRAFTOPS_KAFKA:-3.9.2}","kafka_security":"plaintext","kafka_users":{}}
  env:
    ANSIBLE_INVENTORY: ${KRAFTOPS_ROOT}/inventories/${KRAFTOPS_INVENTORY:-secured},${KRAFTOPS_RUN}/migrate/connection.yml
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
