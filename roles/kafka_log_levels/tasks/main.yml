---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: log_levels
    unless: __kafka_model

# The step of one node; playbooks/log_levels.yml checks all nodes before changing the first one.
- name: Set the levels
  ansible.builtin.import_tasks: set.yml

- name: Verify the levels
  ansible.builtin.import_tasks: verify.yml
