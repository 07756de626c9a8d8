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
    # The brokers share the folder that stands for remote storage.
    host_kafka_uid: 2001
    host_kafka_gid: 2001
    kafka_users:
      shop:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/shop.password', length=24) }}"
        produce: ["*"]
        consume: { topics: ["*"], groups: ["*"] }
monitoring:
  hosts: { monitor-1: {} }
  vars:
    grafana_install: false
    prometheus_time_scale: 0.05
    prometheus_scrape_interval: 60s
    prometheus_scrape_timeout: 60s
