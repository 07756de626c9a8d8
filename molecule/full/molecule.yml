---
# Three combined nodes with TLS, logins and ACLs, and a monitoring host with the built-in lag exporter.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/full/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/full/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/full/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/full/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
