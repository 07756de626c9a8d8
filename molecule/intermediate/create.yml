---
- name: Start three nodes
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: intermediate
    containers_inventory: ../molecule/intermediate/inventory
    containers_debian: "13"
