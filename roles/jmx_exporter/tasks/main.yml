---
- name: Set up the JMX exporter
  kraftops.kafka.component:
    role: jmx_exporter
