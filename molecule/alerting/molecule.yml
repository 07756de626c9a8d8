---
# Two monitoring hosts beside the smallest cluster, all hardened.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${KRAFTOPS_ROOT}/molecule/alerting/inventory
        - --inventory=${KRAFTOPS_RUN}/alerting/connection.yml
        - --extra-vars=@${KRAFTOPS_ARTIFACTS}/vars.yml
  env:
    ANSIBLE_INVENTORY: ${KRAFTOPS_ROOT}/molecule/alerting/inventory,${KRAFTOPS_RUN}/alerting/connection.yml
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
