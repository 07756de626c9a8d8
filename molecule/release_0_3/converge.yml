---
- name: Set up the cluster with version 0.3.0
  ansible.builtin.import_playbook: ../shared/release.yml
  vars:
    release_commit: "c5b17464"
