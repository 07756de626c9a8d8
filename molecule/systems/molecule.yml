---
# Bare hosts with dnf and with firewalls; the tests set them up.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/systems/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/systems/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/systems/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/systems/connection.yml"
scenario:
  test_sequence:
    - create
    - verify
    - destroy
