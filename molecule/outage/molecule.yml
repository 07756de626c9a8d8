---
shared_state: true
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/example
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/${KRAFTOPS_CLUSTER:-molecule}/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/example,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/${KRAFTOPS_CLUSTER:-molecule}/connection.yml"
scenario:
  test_sequence: [converge, verify]
