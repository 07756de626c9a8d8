---
# Three combined nodes with TLS, logins and ACLs, and a monitoring host with the canary.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/canary/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/canary/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/canary/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/canary/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
