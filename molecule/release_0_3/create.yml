---
- name: Start the nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: release-0-3
    containers_inventory: ../molecule/release_0_3/inventory
    containers_debian: "13"
