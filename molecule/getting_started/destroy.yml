---
- name: Remove the seven hosts
  ansible.builtin.import_playbook: ../shared/destroy.yml
  vars:
    containers_name: getting-started
