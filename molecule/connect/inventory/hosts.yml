---
all:
  vars:
    kafka_cluster_name: orders
    database_password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/database.password', length=24) }}"
kafka:
  children:
    kafka_controllers: { hosts: { node-1: {} } }
    kafka_brokers: { hosts: { node-1: {} } }
  vars:
    kafka_node_id: 1
    kafka_quorum_sizes: [1]
    kafka_replication_factor: 1
    kafka_min_insync_replicas: 1
    kafka_broker_properties: { offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3, group.initial.rebalance.delay.ms: 0 }
    kafka_topics: [{ name: shop.public.numbers, partitions: 2 }]
    kafka_users:
      cdc:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/cdc.password', length=24) }}"
        produce: [shop.*]
        consume: { topics: [shop.*], groups: [readers] }
kafka_connect:
  hosts: { worker-1: {}, worker-2: {} }
  vars:
    kafka_connect_password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/connect.password', length=24) }}"
    kafka_connect_heap: 384m
    kafka_connect_java_options: ["-XX:TieredStopAtLevel=1"]
    kafka_connect_plugin_dirs: [/srv/sink]
    kafka_connect_plugins: "{{ plugins }}"
    plugin_folder: "{{ lookup('ansible.builtin.env', 'XDG_CACHE_HOME') or '~/.cache' | expanduser }}/kraftops.kafka/connectors"
    plugins:
      - file: debezium-connector-postgres-3.7.1.Final-plugin.tar.gz
        digest: sha256:0b2ec2bb5b84dacf4501773aca754bba05c299ca2ae278985f1af260460af955
        source: "{{ plugin_folder }}"
      - file: connect-file-3.9.2.jar
        digest: sha256:7b675694e926bbf607cb99c0af1b3f9adb5ab960a1428c641a02dad257e95d49
        source: "{{ plugin_folder }}"
    kafka_connectors: "{{ connectors | combine(changes | default({}), recursive=true) }}"
    connectors:
      shop-db:
        user: cdc
        config:
          connector.class: io.debezium.connector.postgresql.PostgresConnector
          database.hostname: monitor-1
          database.dbname: shop
          database.user: debezium
          plugin.name: pgoutput
          topic.prefix: shop
          value.converter: org.apache.kafka.connect.json.JsonConverter
          value.converter.schemas.enable: false
        secrets:
          database.password: "{{ database_password }}"
      archive:
        user: cdc
        config:
          connector.class: org.apache.kafka.connect.file.FileStreamSinkConnector
          topics: shop.public.numbers
          file: /srv/sink/numbers
          key.converter: org.apache.kafka.connect.storage.StringConverter
          value.converter: org.apache.kafka.connect.storage.StringConverter
monitoring:
  hosts: { monitor-1: {} }
  vars:
    grafana_install: false
    prometheus_time_scale: 0.05
    prometheus_scrape_interval: 60s
    prometheus_scrape_timeout: 60s
