---
# Two monitoring hosts beside the smallest cluster, all hardened.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/alerting/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/alerting/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/alerting/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/alerting/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
