---
- name: Set up the cluster with the second release
  ansible.builtin.import_playbook: ../shared/release.yml
  vars:
    release_commit: "99717142"
