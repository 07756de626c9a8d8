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
    kafka_version: 3.9.2
    kafka_heap: 384m
    kafka_canary_enabled: true
    kafka_topics:
      - { name: orders, partitions: 3 }
      - { name: shop-kcat, partitions: 3 }
      - { name: shop-java, partitions: 3 }
      - { name: shop-python, partitions: 3 }
monitoring:
  hosts: { monitor-1: {} }
