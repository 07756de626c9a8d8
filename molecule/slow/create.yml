---
- name: Start three controllers, three brokers and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: slow
    containers_inventory: example
    containers_debian: "13"
    containers_hardened: true
