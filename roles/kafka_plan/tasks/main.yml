---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: plan
    unless: __kafka_preflight

- name: Plan
  ansible.builtin.import_tasks: plan.yml
