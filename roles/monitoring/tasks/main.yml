---
- name: Set up TLS for monitoring
  kraftops.kafka.component:
    role: monitoring
