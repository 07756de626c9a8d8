---
- name: Start two clusters of one node each, and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: mirror
    containers_inventory: ../molecule/mirror/inventory
    containers_debian: "13"
