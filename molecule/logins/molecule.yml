---
# Three combined nodes with TLS and ACLs, and a monitoring host that also has the clients and the token issuer.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/logins/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/logins/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/logins/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/logins/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
