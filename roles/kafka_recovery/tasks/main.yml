---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: recover_quorum
    unless: __kafka_model

- name: Read the hosts
  ansible.builtin.import_tasks: read.yml

- name: Plan
  ansible.builtin.import_tasks: judge.yml
