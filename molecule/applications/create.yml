---
- name: Start three nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: applications
    containers_inventory: ../molecule/applications/inventory
    containers_debian: "13"
