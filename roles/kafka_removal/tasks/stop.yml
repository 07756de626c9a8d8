---
- name: Remove | Ask the guard whether the node may stop for good
  kraftops.kafka.kafka_data_guard:
    nodes: "{{ __kafka_cluster_nodes }}"
    action: stop
    brokers: "{{ [__kafka_node.node_id] if 'broker' in __kafka_node.roles else [] }}"
    controllers: "{{ [__kafka_node.node_id] if 'controller' in __kafka_node.roles else [] }}"
    cluster_id: "{{ __kafka_decision.cluster_id }}"
  delegate_to: "{{ __kafka_removal.through }}"
  when: not ansible_check_mode # nothing has moved then

- name: Remove | Stop Kafka, and disable its unit
  ansible.builtin.systemd_service:
    name: kafka.service
    enabled: false
    state: stopped
  when: __kafka_running or __kafka_report.report.kafka_version | length > 0 # a reinstalled host has no unit

- name: Remove | Record the removal, so that no later run starts the node
  kraftops.kafka.kafka_storage:
    stage: removed
    decision: "{{ __kafka_decision }}"
