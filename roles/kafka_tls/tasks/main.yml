---
- name: Set up the certificates
  kraftops.kafka.component:
    role: kafka_tls
