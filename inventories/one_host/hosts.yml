---
# Everything on one host, for development: a controller, a broker and the monitoring, with TLS and logins. Nothing is redundant.
kafka:
  children:
    kafka_controllers: { hosts: { dev-1: { kafka_node_id: 1 } } }
    kafka_brokers: { hosts: { dev-1: {} } }
  vars:
    kafka_cluster_name: dev
    kafka_quorum_sizes: [1]
    kafka_replication_factor: 1
    kafka_min_insync_replicas: 1
    kafka_heap: 512m # leaves memory for the monitoring
    kafka_topics: [{ name: orders, partitions: 3 }]
    kafka_users:
      shop:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/shop.password', length=24) }}"
        produce: [orders]
        consume: { topics: [orders], groups: [shop] }
monitoring:
  hosts: { dev-1: {} }
  vars:
    grafana_admin_password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/grafana.password', length=24) }}"
    prometheus_retention_size: 1GB # leaves disk space for Kafka
