---
- name: Set up Grafana
  ansible.builtin.import_tasks: set_up.yml
