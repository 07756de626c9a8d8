---
# Three combined nodes with TLS, logins and ACLs, and a monitoring host.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/smoke/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/smoke/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/smoke/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/smoke/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
