---
- name: Prepare the hosts of the old cluster
  ansible.builtin.import_playbook: ../found/converge.yml
