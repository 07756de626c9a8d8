---
- name: Remove the hosts of the claim
  ansible.builtin.import_playbook: ../shared/destroy.yml
  vars:
    containers_name: release-0-3
