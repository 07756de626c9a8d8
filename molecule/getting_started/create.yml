---
- name: Start seven bare hosts
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: getting-started
    containers_inventory: example
    containers_debian: "13"
