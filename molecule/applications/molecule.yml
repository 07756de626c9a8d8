---
# Three combined nodes with TLS, logins and ACLs, on which real applications run, and a monitoring host at twenty times the usual pace.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/applications/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/applications/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/applications/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/applications/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
