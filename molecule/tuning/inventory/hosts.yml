---
# Three combined nodes in three racks, without a heap of their own.
kafka:
  children:
    kafka_controllers:
      hosts:
        node-1: { kafka_node_id: 1, kafka_rack: a }
        node-2: { kafka_node_id: 2, kafka_rack: b }
        node-3: { kafka_node_id: 3, kafka_rack: c }
    kafka_brokers:
      hosts:
        node-1:
        node-2:
        node-3:
  vars: { kafka_cluster_name: tuned, kafka_security: plaintext }
