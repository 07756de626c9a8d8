---
# The scenario has its own bare hosts. It has no converge step, because the test runs the commands of docs/getting_started.md.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/example
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/getting_started/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/example,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/getting_started/connection.yml"
scenario:
  test_sequence: [create, verify, destroy]
