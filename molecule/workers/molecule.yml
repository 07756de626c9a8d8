---
# Two clusters of one node each, two workers and a monitoring host, with TLS, logins and ACLs.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/workers/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/workers/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/workers/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/workers/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
