---
- name: Configure | Write the files
  kraftops.kafka.component:
    role: kafka
    stage: files
  register: __kafka_configured

- name: Configure | Write the manifest
  kraftops.kafka.component:
    role: kafka
    stage: manifest
