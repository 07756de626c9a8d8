---
# A cluster of its own, because it loses power and disks, and is uninstalled in the end.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/accidents/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/accidents/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/accidents/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/accidents/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
