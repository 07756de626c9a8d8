---
- name: Start | Let the broker lead the partitions that wait for it
  kraftops.kafka.kafka_missed_election:
    address: "{{ __kafka_broker_address }}"
    node_id: "{{ __kafka_node.node_id }}"
  when: __kafka_broker_address | length > 0 and not ansible_check_mode
