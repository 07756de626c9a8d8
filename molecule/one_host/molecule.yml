---
# The shipped inventory with Kafka and the monitoring on one host.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/one_host
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/one_host/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/one_host,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/one_host/connection.yml"
