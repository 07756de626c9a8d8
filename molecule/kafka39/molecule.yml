---
# A cluster of its own: the oldest Kafka on the oldest Debian, one controller and one broker, no monitoring host.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kafka39
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/kafka39/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/kafka39,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/kafka39/connection.yml"
    KRAFTOPS_CONTAINERS: --debian=12
