---
- name: Fetch a connector
  ansible.builtin.import_playbook: ../shared/file_connectors.yml

- name: Set up the clusters and the workers with version 0.3.0
  ansible.builtin.import_playbook: ../shared/release.yml
  vars:
    release_commit: "c5b17464"
