---
# One node on a virtual machine under qemu, and a monitoring host whose clock is right.
shared_state: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/machine/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/machine/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/machine/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/machine/connection.yml"
    # A test reads the warnings of the first run here. Until `create` has made the folder, Ansible warns that it cannot write the log.
    ANSIBLE_LOG_PATH: ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/machine/ansible.log
scenario:
  test_sequence:
    - create
    - converge
    - verify
    - destroy
