---
kafka:
  children:
    kafka_controllers:
      hosts: &nodes
        node-1: { kafka_node_id: 1, kafka_rack: a }
        node-2: { kafka_node_id: 2, kafka_rack: b }
        node-3: { kafka_node_id: 3, kafka_rack: c }
    kafka_brokers:
      hosts: *nodes
  vars:
    kafka_cluster_name: orders
    kafka_canary_enabled: true
    kafka_topics: [{ name: orders, partitions: 3 }]
monitoring:
  hosts: { monitor-1: {} }
  vars:
    # The canary stays out of the graphs even where topics with two underscores do not.
    kafka_exporter_topic_exclude: ^__consumer_offsets$
