---
- name: Start the nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: first-release
    containers_inventory: ../molecule/first_release/inventory
    containers_debian: "13"
