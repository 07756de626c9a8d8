---
- name: Set up the example
  ansible.builtin.import_playbook: ../../site.yml
