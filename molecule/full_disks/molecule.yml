---
# A cluster of its own, because its disks are small and fill up.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/full_disks/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/full-disks/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/full_disks/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/full-disks/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
