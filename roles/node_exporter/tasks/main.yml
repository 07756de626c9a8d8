---
- name: Set up node_exporter
  kraftops.kafka.component:
    role: node_exporter
