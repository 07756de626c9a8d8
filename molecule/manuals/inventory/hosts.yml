---
all:
  vars:
    kafka_cluster_name: orders
    database_password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/database.password', length=24) }}"
    repository_password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/repository.password', length=24) }}"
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
    # The schema history gets neither a topic nor a right here.
    kafka_topics: [{ name: shop, partitions: 1 }, { name: shop.shop.numbers, partitions: 1 }, { name: shop.lines, partitions: 1 }]
    kafka_users:
      cdc:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/cdc.password', length=24) }}"
        produce: [shop, shop.*]
      archive:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/archive.password', length=24) }}"
        consume: { topics: [shop.*], groups: [connect-archive] }
kafka_connect:
  hosts: { worker-1: {} }
  vars:
    kafka_connect_password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/connect.password', length=24) }}"
    kafka_connect_heap: 512m
    kafka_connect_java_options: ["-XX:TieredStopAtLevel=1"]
    kafka_connect_plugin_dirs: [/srv/sink]
    plugin_folder: "{{ lookup('ansible.builtin.env', 'XDG_CACHE_HOME') or '~/.cache' | expanduser }}/kraftops.kafka/connectors"
    archive: debezium-connector-mariadb-3.7.1.zip
    driver:
      file: mariadb-java-client-3.5.11.jar
      digest: sha256:42604178b9e57ec08ee0035079961516f086e455d0141f0b22c6eff29fb2fff4
      source: http://127.0.0.1:8000
      username: deploy
      password: "{{ repository_password }}"
    place: { beside: "{{ archive }}" }
    kafka_connect_plugins:
      - file: "{{ archive }}"
        digest: "sha256:{{ lookup('ansible.builtin.file', plugin_folder ~ '/' ~ archive ~ '.sha256').split()[0] }}"
        source: "{{ plugin_folder }}"
      - "{{ driver | combine(place) }}"
      - file: connect-file-3.9.2.jar
        digest: sha256:7b675694e926bbf607cb99c0af1b3f9adb5ab960a1428c641a02dad257e95d49
        source: "{{ plugin_folder }}"
    kafka_connectors: "{{ connectors | combine(changes | default({}), recursive=true) }}"
    connectors:
      shop-db:
        user: cdc
        config:
          connector.class: io.debezium.connector.mariadb.MariaDbConnector
          database.hostname: 127.0.0.1
          database.user: debezium
          database.server.id: 4711
          database.include.list: shop
          topic.prefix: shop
          schema.history.internal.kafka.topic: history.shop
          value.converter: org.apache.kafka.connect.json.JsonConverter
          value.converter.schemas.enable: false
        secrets:
          database.password: "{{ database_password }}"
      archive:
        user: archive
        config:
          connector.class: org.apache.kafka.connect.file.FileStreamSinkConnector
          topics: shop.shop.numbers
          key.converter: org.apache.kafka.connect.storage.StringConverter
          value.converter: org.apache.kafka.connect.storage.StringConverter
        # The task's errors name the file, which shows whether a trace hides secrets.
        secrets:
          file: /srv/sink/numbers
