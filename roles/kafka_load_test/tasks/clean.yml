---
- name: Load test | Stop the producers and delete the test's topics and files
  kraftops.kafka.kafka_load_test:
    step: clean
    nodes: "{{ __kafka_load_nodes }}"
    node_id: "{{ __kafka_node.node_id }}"
  register: __kafka_load_cleaned
  failed_when: false
