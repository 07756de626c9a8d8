---
# The scenario has its own bare hosts. It has no converge step, because the test runs the commands of docs/getting_started.md.
shared_state: false
scenario:
  test_sequence:
    - create
    - verify
    - destroy
ansible:
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/example,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/getting-started/connection.yml"
