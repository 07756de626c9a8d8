---
- name: Start three nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: logins
    containers_inventory: ../molecule/logins/inventory
    containers_debian: "13"
