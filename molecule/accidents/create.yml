---
- name: Start three controllers, four brokers and a client
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: accidents
    containers_inventory: ../molecule/accidents/inventory
    containers_debian: "13"
