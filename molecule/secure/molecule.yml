---
# A cluster of its own, secured from its first start: three combined nodes and a monitoring host. Check mode on the bare hosts first.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/secured
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/secure/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/secured,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/secure/connection.yml"
scenario:
  test_sequence: [create, check, converge, verify, destroy]
