---
- name: Install | Install Kafka
  kraftops.kafka.component:
    role: kafka
    stage: [install, plugins]
