---
- name: Load test | Remove what is left of a test
  kraftops.kafka.kafka_load_test:
    step: clean
    nodes: "{{ __kafka_load_nodes }}"
    node_id: "{{ __kafka_node.node_id }}"
  register: __kafka_load_cleaned
  failed_when: false
