---
- name: Move the metadata log
  when: __kafka_decision.metadata_from is defined and not __kafka_running and not ansible_check_mode
  block:
    - name: Storage | Stop the node, if it is held and runs as a controller
      kraftops.kafka.kafka_stop:

    - name: Storage | Move the metadata log
      kraftops.kafka.kafka_directories:
        stage: stopped

- name: Storage | Format new directories
  kraftops.kafka.component:
    role: kafka
    stage: format
