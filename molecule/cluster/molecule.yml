---
# Check mode on the bare hosts first. The second run is a test: it looks at processes and counts tasks too.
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
  converge_sequence: [check, converge]
  test_sequence: [check, converge, verify]
