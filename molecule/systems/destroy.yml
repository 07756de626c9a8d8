---
- name: Remove the hosts with dnf and firewalls
  ansible.builtin.import_playbook: ../shared/destroy.yml
  vars:
    containers_name: systems
