---
# Combined nodes whose data and metadata share a disk, so that the quorum fails with it.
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
    kafka_cluster_name: tight
    kafka_log_dirs: [/srv/first/data]
    kafka_metadata_log_dir: /srv/first/metadata
    kafka_disk_reserve: auto
    mtail_enabled: false
    # Kafka's default would add up to five minutes to each test.
    kafka_broker_properties: { log.retention.check.interval.ms: 10000 }
    kafka_users:
      shop:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/shop.password', length=24) }}"
        produce: ["*"]
        consume: { topics: ["*"], groups: ["*"] }
monitoring:
  hosts: { monitor-1: {} }
  vars: { prometheus_scrape_interval: 15s }
clients: { hosts: { client-1: {} } }
