---
# Three combined nodes under a company's root CA. The test creates the CAs, so it also sets up the cluster.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/intermediate/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/intermediate/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/intermediate/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/intermediate/connection.yml"
scenario:
  test_sequence:
    - create
    - verify
    - destroy
