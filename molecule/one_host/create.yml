---
- name: Start the host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: one-host
    containers_inventory: one_host
    containers_debian: "13"
