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
    # These applications nearly fill the usual test heap. On a busy machine, any node would then pause as if it were the faulty one.
    kafka_heap: 1g
    kafka_properties:
      offsets.topic.num.partitions: 5
      transaction.state.log.num.partitions: 5
      share.coordinator.state.topic.num.partitions: 5
    kafka_users:
      shop:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/shop.password', length=24) }}"
        produce: ["*"]
        consume: { topics: ["*"], groups: ["*"] }
        transactional: ["*"]
    # Kafka Streams creates its internal topics, and purges what it has read of them.
    kafka_acls:
      - { principal: shop, operation: all, topic: "counts-*" }
      - { principal: shop, operation: all, group: "counts-*" }
    # At this pace, the job runs every 100 seconds and may pause for 150.
    kafka_consumer_policies:
      - { group: batch, max_pause: 50m }
      - { group: minor, severity: warning }
      - { group: "mirrored-.*", ignore: true }
monitoring:
  hosts: { monitor-1: {} }
  vars:
    prometheus_time_scale: 0.05
    prometheus_scrape_interval: 60s
    prometheus_scrape_timeout: 60s
    prometheus_alert_profile: full
    kafka_exporter_poll_interval: 2s
