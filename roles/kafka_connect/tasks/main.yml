---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: connect
