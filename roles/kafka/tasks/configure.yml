---
- name: Configure | Write the files
  kraftops.kafka.component:
    role: kafka
    stage: [files, commands]
  register: __kafka_configured

- name: Configure | Write the manifest
  kraftops.kafka.component:
    role: kafka
    stage: manifest
