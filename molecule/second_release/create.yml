---
- name: Start the nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: second-release
    containers_inventory: ../molecule/second_release/inventory
    containers_debian: "13"
