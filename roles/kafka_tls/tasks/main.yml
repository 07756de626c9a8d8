---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: certificates
    unless: __kafka_model

- name: Set up the certificates
  kraftops.kafka.component:
    role: kafka_tls
