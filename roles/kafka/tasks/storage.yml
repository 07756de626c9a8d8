---
- name: Storage | Move the metadata log
  kraftops.kafka.kafka_directories:
    stage: stopped
  when: __kafka_decision.metadata_from is defined and not __kafka_running and not ansible_check_mode

- name: Storage | Format new directories
  kraftops.kafka.component:
    role: kafka
    stage: format
