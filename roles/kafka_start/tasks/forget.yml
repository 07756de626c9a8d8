---
- name: Start | Forget the directories that have left
  kraftops.kafka.kafka_directories:
    stage: started
  register: __kafka_forgotten

# Kafka applies none of a broker's dynamic values while its cordon names a directory that it does not have.
- name: Start | Take them out of the broker's cordon
  kraftops.kafka.kafka_directory_drain:
    address: "{{ __kafka_broker_address }}"
    node_id: "{{ __kafka_node.node_id }}"
    directories: []
  when: __kafka_forgotten.forgotten | length > 0 and __kafka_node.log_dirs | length > 0 and not ansible_check_mode
