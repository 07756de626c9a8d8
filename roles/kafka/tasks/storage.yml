---
- name: Storage | Format new directories
  kraftops.kafka.component:
    role: kafka
    stage: format
