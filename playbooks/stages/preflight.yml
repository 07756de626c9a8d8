---
# Runs before every change: stops the run before anything is changed if the change could fail midway on a host.
- name: Read and check the hosts
  ansible.builtin.import_playbook: read_hosts.yml

- name: Accept the hosts
  ansible.builtin.import_playbook: accept_hosts.yml
