---
- name: Start three nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: tiered
    containers_inventory: ../molecule/tiered/inventory
    containers_debian: "13"
