---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: recover_quorum

- name: Read the hosts
  ansible.builtin.import_tasks: read.yml

- name: Plan
  ansible.builtin.import_tasks: judge.yml
