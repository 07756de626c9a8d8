---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: site
    unless: __kafka_model

- name: Set up TLS for monitoring
  kraftops.kafka.component:
    role: monitoring
