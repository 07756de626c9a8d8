---
- name: Set up the cluster with its topics and users
  ansible.builtin.import_playbook: ../../site.yml
