---
# Nine small brokers in three racks with one controller, and a monitoring host with the canary.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/racks/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/racks/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/racks/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/racks/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
