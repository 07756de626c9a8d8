---
# A cluster of its own, because it loses disks, certificates and its quorum.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/example
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/tools/demo_parts/inventory.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/doctor/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/example,\
      ${MOLECULE_PROJECT_DIRECTORY}/tools/demo_parts/inventory.yml,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/doctor/connection.yml"
