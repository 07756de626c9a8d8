---
# The beginning that site.yml and kafka.yml share. It changes no node.
- name: Check the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __kafka_take_over: true
    __kafka_starts_nodes: true

- name: Request certificates
  ansible.builtin.import_playbook: request_certificates.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: lock.yml

- name: Plan
  ansible.builtin.import_playbook: plan_changes.yml
