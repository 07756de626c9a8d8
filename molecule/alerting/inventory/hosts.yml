---
all:
  vars:
    monitoring_tls: true
kafka:
  children:
    kafka_controllers: { hosts: { node-1: {} } }
    kafka_brokers: { hosts: { node-1: {} } }
  vars:
    kafka_cluster_name: orders
    kafka_node_id: 1
    kafka_quorum_sizes: [1]
    kafka_replication_factor: 1
    kafka_min_insync_replicas: 1
monitoring:
  hosts: { monitor-1: {}, monitor-2: {} }
  vars:
    # Each Alertmanager tells the receiver on its own host, so the test sees which one has sent.
    alertmanager_receivers:
      - name: team
        webhook_configs: [{ url: "http://127.0.0.1:9199/team" }]
    alertmanager_timings:
      critical: { group_wait: 1s, group_interval: 2m, repeat_interval: 1h }
