---
- name: Start three hardened hosts
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: alone
    containers_inventory: ../molecule/alone/hosts
    containers_debian: "13"
    containers_hardened: true
