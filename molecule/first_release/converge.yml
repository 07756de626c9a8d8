---
- name: Set up the cluster with the first release
  ansible.builtin.import_playbook: ../shared/release.yml
  vars:
    release_commit: "66ae3f4"
