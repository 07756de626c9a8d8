---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: site
    unless: __kafka_model

- name: Take the lock
  ansible.builtin.import_tasks: hold.yml
