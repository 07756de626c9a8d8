---
- name: Set up the cluster
  ansible.builtin.import_playbook: ../../site.yml
