---
kafka:
  children:
    kafka_controllers:
      hosts: &nodes
        east-1: { kafka_cluster_name: east, kafka_topics: [{ name: orders, partitions: 2 }, { name: payments, partitions: 1 }] }
        west-1: { kafka_cluster_name: west, kafka_topics: [{ name: orders, partitions: 2 }] }
    kafka_brokers:
      hosts: *nodes
  vars:
    kafka_node_id: 1
    kafka_quorum_sizes: [1]
    kafka_replication_factor: 1
    kafka_min_insync_replicas: 1
    kafka_broker_properties: { offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3, group.initial.rebalance.delay.ms: 0 }
    kafka_users:
      shop:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/shop.password', length=24) }}"
        produce: ["*"]
        consume: { topics: ["*"], groups: ["*"] }
kafka_connect:
  hosts: { worker-1: {}, worker-2: {} }
  vars:
    kafka_cluster_name: west
    kafka_connect_password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/connect.password', length=24) }}"
    kafka_connect_heap: 384m
    kafka_connect_java_options: ["-XX:TieredStopAtLevel=1"]
    kafka_connect_plugin_dirs: [/srv/sink]
    plugin_folder: "{{ lookup('ansible.builtin.env', 'XDG_CACHE_HOME') or '~/.cache' | expanduser }}/kraftops.kafka/connectors"
    kafka_connect_plugins:
      - file: connect-file-3.9.2.jar
        digest: sha256:7b675694e926bbf607cb99c0af1b3f9adb5ab960a1428c641a02dad257e95d49
        source: "{{ plugin_folder }}"
    sink:
      connector.class: org.apache.kafka.connect.file.FileStreamSinkConnector
      topics: orders
      key.converter: org.apache.kafka.connect.storage.StringConverter
      value.converter: org.apache.kafka.connect.storage.StringConverter
    kafka_connectors:
      archive: { user: shop, config: "{{ sink }}", secrets: { file: /srv/sink/archive } }
      # Version 0.3.0 does not recognize this header as a secret.
      tagged: { user: shop, config: "{{ sink | combine({'file': '/srv/sink/tagged', 'example.header': 'Bearer Zq7vK2pLx9TmW4sRb8Nc'}) }}" }
    kafka_mirrors:
      orders: { from: east, password: "{{ kafka_connect_password }}", topics: [orders], groups: [orders-*] }
      payments: { from: east, password: "{{ kafka_connect_password }}", topics: [payments], groups: [payments-*] }
monitoring:
  hosts: { monitor-1: {} }
  vars:
    grafana_install: false
