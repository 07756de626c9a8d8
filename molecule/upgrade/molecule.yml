---
# A cluster of its own, because there is no way back from its end: three combined nodes that begin with the oldest Kafka.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/combined
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/upgrade/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
        - --extra-vars={"kafka_version":"3.9.2"}
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/combined,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/upgrade/connection.yml"
