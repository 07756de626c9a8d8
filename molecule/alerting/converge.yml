---
- name: Set up the node and both monitoring hosts
  ansible.builtin.import_playbook: ../../site.yml
