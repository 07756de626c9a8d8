---
- name: Start three nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: full
    containers_inventory: ../molecule/full/inventory
    containers_debian: "13"
    containers_hardened: true
