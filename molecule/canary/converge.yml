---
- name: Set up the cluster with its canary
  ansible.builtin.import_playbook: ../../site.yml
