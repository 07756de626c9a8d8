---
kafka:
  children:
    kafka_controllers:
      hosts:
        controller-1: { kafka_node_id: 1, kafka_rack: a }
        controller-2: { kafka_node_id: 2, kafka_rack: b }
        controller-3: { kafka_node_id: 3, kafka_rack: c }
    kafka_brokers:
      hosts:
        broker-1: { kafka_node_id: 11, kafka_rack: a }
        broker-2: { kafka_node_id: 12, kafka_rack: b }
        broker-3: { kafka_node_id: 13, kafka_rack: c }
  vars:
    kafka_cluster_name: orders
    kafka_security: plaintext # the default of that release; the test leaves it out for today's playbooks
    kafka_log_levels: { state.change.logger: WARN }
    kafka_properties: { log.retention.ms: 864000000 }
    kafka_topics: [{ name: orders, partitions: 3 }]
monitoring: { hosts: { monitor-1: {} } }
