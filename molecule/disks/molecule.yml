---
# A cluster of its own, because it loses disks and hosts, and its nodes change their roles. KRAFTOPS_KAFKA=3.9.2 chooses another Kafka.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/disks/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/disks/combined/hosts.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/disks/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/disks/inventory,\
      ${MOLECULE_PROJECT_DIRECTORY}/molecule/disks/combined/hosts.yml,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/disks/connection.yml"
