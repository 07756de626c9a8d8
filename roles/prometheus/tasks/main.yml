---
- name: Set up Prometheus
  kraftops.kafka.component:
    role: prometheus
