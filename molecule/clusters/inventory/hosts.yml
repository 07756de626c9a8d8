---
# Two clusters of one node each. They share only the control node and this inventory.
kafka:
  children:
    kafka_controllers:
      hosts:
        orders-1:
        payments-1:
    kafka_brokers:
      hosts:
        orders-1:
        payments-1:
  vars:
    kafka_node_id: 1
    kafka_quorum_sizes: [1]
    kafka_replication_factor: 1
    kafka_min_insync_replicas: 1
orders:
  hosts: { orders-1: }
  vars: { kafka_cluster_name: orders }
payments:
  hosts: { payments-1: }
  vars:
    kafka_cluster_name: payments
    kafka_security: tls
    kafka_users: { CN=partner: { produce: [payments] } }
