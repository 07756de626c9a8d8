---
- name: Start three nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: smoke
    containers_inventory: ../molecule/smoke/inventory
    containers_debian: "13"
