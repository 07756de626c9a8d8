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
    kafka_canary_enabled: true
    kafka_properties:
      ssl.enabled.protocols: TLSv1.3
      ssl.cipher.suites: [TLS_AES_128_GCM_SHA256, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384]
      listener.name.internal.ssl.enabled.protocols: TLSv1.2
      connections.max.reauth.ms: 7200000
      listener.name.client_tls.oauthbearer.connections.max.reauth.ms: 1800000
      listener.name.client_tls.sasl.oauthbearer.clock.skew.seconds: 1800
    kafka_topics:
      - { name: orders, partitions: 3 }
      - { name: shop-kcat, partitions: 3 }
      - { name: shop-java, partitions: 3 }
      - { name: shop-python, partitions: 3 }
      - { name: shop-late-kcat, partitions: 3 }
      - { name: shop-late-java, partitions: 3 }
      - { name: shop-late-python, partitions: 3 }
monitoring:
  hosts: { monitor-1: {} }
