---
kafka:
  children:
    kafka_controllers:
      hosts:
        controller-1: { kafka_node_id: 1, kafka_rack: a }
    kafka_brokers:
      hosts:
        a-1: { kafka_node_id: 11, kafka_rack: a }
        a-2: { kafka_node_id: 12, kafka_rack: a }
        a-3: { kafka_node_id: 13, kafka_rack: a }
        b-1: { kafka_node_id: 21, kafka_rack: b }
        b-2: { kafka_node_id: 22, kafka_rack: b }
        b-3: { kafka_node_id: 23, kafka_rack: b }
        c-1: { kafka_node_id: 31, kafka_rack: c }
        c-2: { kafka_node_id: 32, kafka_rack: c }
        c-3: { kafka_node_id: 33, kafka_rack: c }
  vars:
    kafka_cluster_name: orders
    kafka_security: plaintext
    kafka_quorum_sizes: [1]
    kafka_placement_policy: warn
    kafka_heap: 256m
    kafka_roll_batch_size: rack
    kafka_canary_enabled: true
    mtail_enabled: false
monitoring:
  hosts: { monitor-1: {} }
  vars:
    grafana_install: false
