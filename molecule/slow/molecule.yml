---
# A cluster of its own, because its nodes are throttled and lose packets.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/example
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/tools/demo_parts/inventory.yml
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/slow/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/slow/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/example,\
      ${MOLECULE_PROJECT_DIRECTORY}/tools/demo_parts/inventory.yml,\
      ${MOLECULE_PROJECT_DIRECTORY}/molecule/slow/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/slow/connection.yml"
    KRAFTOPS_CONTAINERS: --hardened
