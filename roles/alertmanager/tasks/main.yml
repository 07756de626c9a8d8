---
- name: Set up Alertmanager
  kraftops.kafka.component:
    role: alertmanager
