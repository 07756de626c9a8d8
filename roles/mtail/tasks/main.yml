---
- name: Set up mtail
  kraftops.kafka.component:
    role: mtail
