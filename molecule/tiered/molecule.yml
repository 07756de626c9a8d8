---
# Three combined nodes with TLS, logins and ACLs, and a monitoring host. The tests add the plug-in.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/tiered/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/tiered/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/tiered/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/tiered/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
