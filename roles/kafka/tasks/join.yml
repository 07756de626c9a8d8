---
# A controller that is not a voter yet follows the quorum as an observer. Kafka 3.9 does not record the new address of a voter.
- name: Join | Make the controller a voter once it has caught up
  kraftops.kafka.kafka_quorum_voter:
    nodes: "{{ __kafka_cluster_nodes }}"
    node_id: "{{ __kafka_node.node_id }}"
    metadata_log_dir: "{{ __kafka_node.metadata_log_dir }}"
    listeners: "{{ __kafka_model | kraftops.kafka.controller_listeners(inventory_hostname) }}"
    replace: "{{ inventory_hostname in lookup('kraftops.kafka.confirmed', 'kafka_replace').split(',') }}"
