---
- name: Remove the hosts
  ansible.builtin.import_playbook: ../shared/destroy.yml
  vars:
    containers_name: machine
