---
# A cluster of its own, because version 0.3.0 sets it up: three combined nodes with the default security, and a monitoring host.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/release_0_3/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/release-0-3/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    KRAFTOPS_OLD_EXPORTER: "yes"
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/release_0_3/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/release-0-3/connection.yml"
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
