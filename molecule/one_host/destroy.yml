---
- name: Remove the host
  ansible.builtin.import_playbook: ../shared/destroy.yml
  vars:
    containers_name: one-host
