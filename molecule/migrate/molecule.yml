---
# A cluster of its own, on the oldest supported Kafka: three combined nodes without TLS, and a monitoring host. For another one:
#   KRAFTOPS_INVENTORY=five_controllers KRAFTOPS_KAFKA=4.3.2 KRAFTOPS_IMAGE=13 tools/molecule test -s migrate
# Kafka 4 needs Debian 13, because the librdkafka of Debian 12 cannot log in to it.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/${KRAFTOPS_INVENTORY:-secured}
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/migrate/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
        - --extra-vars={"kafka_version":"${KRAFTOPS_KAFKA:-3.9.2}","kafka_security":"plaintext","kafka_users":{}}
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/${KRAFTOPS_INVENTORY:-secured},\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/migrate/connection.yml"
    KRAFTOPS_CONTAINERS: --debian=12
