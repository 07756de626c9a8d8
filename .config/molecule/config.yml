---
# The base of every scenario; see molecule/README.md. tools/molecule sets the KRAFTOPS_* variables.
driver:
  name: default
dependency:
  enabled: false
prerun: false
shared_state: true
ansible:
  executor:
    backend: ansible-playbook
    args:
      ansible_playbook:
        - --inventory=${KRAFTOPS_ROOT}/inventories/example
        - --inventory=${KRAFTOPS_RUN}/${KRAFTOPS_CLUSTER}/connection.yml
        - --extra-vars=@${KRAFTOPS_ARTIFACTS}/vars.yml
  env:
    ANSIBLE_CONFIG: ${KRAFTOPS_ROOT}/ansible.cfg
    ANSIBLE_STDOUT_CALLBACK: ansible.builtin.default # Molecule reads its recap to check idempotence
    ANSIBLE_INVENTORY: ${KRAFTOPS_ROOT}/inventories/example,${KRAFTOPS_RUN}/${KRAFTOPS_CLUSTER}/connection.yml
scenario:
  test_sequence:
    - converge
    - verify
verifier:
  name: testinfra
  options:
    ansible-inventory: "" # takes one path only: ANSIBLE_INVENTORY above counts
    hosts: ansible://all
