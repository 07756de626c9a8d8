---
- name: Start one node, two workers and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: connect
    containers_inventory: ../molecule/connect/inventory
    containers_debian: "13"
