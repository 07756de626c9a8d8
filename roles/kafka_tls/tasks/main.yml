---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: certificates

- name: Set up the certificates
  kraftops.kafka.component:
    role: kafka_tls
