---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: plan
    unless: __kafka_model

- name: Read the hosts
  ansible.builtin.import_tasks: read.yml

- name: Read the hosts outside the limit
  ansible.builtin.import_tasks: read_others.yml

- name: Evaluate the hosts
  ansible.builtin.import_tasks: judge.yml
