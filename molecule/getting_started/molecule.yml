---
# Bare hosts of its own. No converge step: the test types what docs/getting_started.md says.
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
