---
# Two clusters in one inventory, each as small as a cluster can be.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/clusters/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/clusters/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/clusters/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/clusters/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
