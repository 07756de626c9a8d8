---
- name: Set up the cluster with the default login
  ansible.builtin.import_playbook: ../../site.yml
