---
kafka:
  children:
    kafka_controllers: { hosts: { "plain-[1:3]": {}, "tls-[1:3]": {} } }
    kafka_brokers: { hosts: { "plain-[1:3]": {}, "tls-[1:3]": {} } }
  vars:
    # The role's defaults, in place of the smaller values that tools/containers sets.
    kafka_heap: 1g
    kafka_java_options: []
    kafka_broker_properties: { log.retention.check.interval.ms: 1000 }
plain:
  hosts:
    plain-1: { kafka_node_id: 1, kafka_rack: a }
    plain-2: { kafka_node_id: 2, kafka_rack: b }
    plain-3: { kafka_node_id: 3, kafka_rack: c }
  vars: { kafka_cluster_name: plain, kafka_security: plaintext }
tls:
  hosts:
    tls-1: { kafka_node_id: 1, kafka_rack: a }
    tls-2: { kafka_node_id: 2, kafka_rack: b }
    tls-3: { kafka_node_id: 3, kafka_rack: c }
  vars:
    kafka_cluster_name: tls
    kafka_users:
      bench:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/bench.password', length=24) }}"
        produce: [bench]
monitoring: { hosts: { monitor-1: {} } }
