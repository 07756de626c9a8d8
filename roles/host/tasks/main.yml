---
- name: Set up the host
  ansible.builtin.import_tasks: set_up.yml
