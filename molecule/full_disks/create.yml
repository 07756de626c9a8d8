---
- name: Start three nodes, a monitoring host and a client
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: full-disks
    containers_inventory: ../molecule/full_disks/inventory
    containers_debian: "13"
