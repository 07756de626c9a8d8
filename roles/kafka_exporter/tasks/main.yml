---
- name: Set up the lag exporter
  kraftops.kafka.component:
    role: kafka_exporter
