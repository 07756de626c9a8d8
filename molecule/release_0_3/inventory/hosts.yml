---
kafka:
  children:
    kafka_controllers:
      hosts:
        broker-1: { kafka_node_id: 11, kafka_rack: a }
        broker-2: { kafka_node_id: 12, kafka_rack: b }
        broker-3: { kafka_node_id: 13, kafka_rack: c }
    kafka_brokers:
      hosts:
        broker-1:
        broker-2:
        broker-3:
  vars:
    kafka_cluster_name: orders
    kafka_canary_enabled: true
    kafka_log_levels: { state.change.logger: WARN }
    kafka_properties: { log.retention.ms: 864000000 }
    kafka_topics: [{ name: orders, partitions: 3 }]
    kafka_users:
      demo:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/demo.password', length=24) }}"
        produce: ["*"]
        consume: { topics: ["*"], groups: ["*"] }
monitoring: { hosts: { monitor-1: {} } }
