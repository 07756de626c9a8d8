---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: site
    unless: __kafka_model

- name: Report the run
  ansible.builtin.import_tasks: run.yml
