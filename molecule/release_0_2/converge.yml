---
- name: Set up the cluster with version 0.2.0
  ansible.builtin.import_playbook: ../shared/release.yml
  vars:
    release_commit: "61e2ec0a"
