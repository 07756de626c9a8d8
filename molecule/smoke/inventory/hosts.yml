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
    kafka_users:
      shop:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/shop.password', length=24) }}"
        produce: ["*"]
        consume: { topics: ["*"], groups: ["*"] }
monitoring:
  hosts: { monitor-1: {} }
  vars:
    # The tests wait for the graphs. The scenario `cluster` checks them at the default pace.
    prometheus_scrape_interval: 5s
    prometheus_scrape_timeout: 5s
    kafka_exporter_poll_interval: 5s
