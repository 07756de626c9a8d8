---
kafka:
  children:
    kafka_controllers: { hosts: { node-1: { kafka_node_id: 1 } } }
    kafka_brokers: { hosts: { node-1: {} } }
  vars:
    kafka_cluster_name: orders
    kafka_quorum_sizes: [1]
    kafka_replication_factor: 1
    kafka_min_insync_replicas: 1
    kafka_topics: [{ name: orders, partitions: 1 }]
    kafka_users:
      shop:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/shop.password', length=24) }}"
        produce: [orders]
        consume: { topics: [orders], groups: [shop] }
    # An emulated processor is more than ten times slower.
    ansible_timeout: 120
    kafka_start_timeout: 1800
    kafka_start_stall_timeout: 600
    kafka_roll_stall_timeout: 900
monitoring:
  hosts: { monitor-1: {} }
  vars:
    # Alerts fire five times as soon, and the machine has 20 s for each scrape.
    prometheus_time_scale: 0.2
    prometheus_scrape_interval: 100s
    prometheus_scrape_timeout: 100s
