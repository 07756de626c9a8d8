---
# A cluster of its own, because its controllers lose their disks: three combined nodes, secured from their first start.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/recover/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/recover/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/recover/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/recover/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
