---
# A Kafka that this collection has not set up, a monitoring host, and a bare host for single roles.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/alone/hosts
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/alone/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/alone/hosts,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/alone/connection.yml"
    KRAFTOPS_CONTAINERS: --hardened
