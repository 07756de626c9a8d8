---
# Three combined nodes with TLS, a user with a password and one with a certificate, and a monitoring host. The certificate authorities are
# created in .kafka_tls beside this file.
all: { vars: { monitoring_tls: true } }
kafka:
  children:
    kafka_controllers:
      hosts:
        node-1: { kafka_node_id: 1, kafka_rack: a }
        node-2: { kafka_node_id: 2, kafka_rack: b }
        node-3: { kafka_node_id: 3, kafka_rack: c }
    kafka_brokers:
      hosts:
        node-1:
        node-2:
        node-3:
  vars:
    kafka_cluster_name: payments
    monitoring_tls_jmx: true
    jmx_exporter_bind_address: 127.0.0.1
    kafka_listeners: { partners: { port: 9097, protocol: SSL } }
    kafka_users:
      CN=partner: { produce: [orders], quota: { producer_byte_rate: 10485760 } }
      shop:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/shop.password', length=24) }}"
        produce: [orders]
        consume: { topics: [orders], groups: [shop-*] }
monitoring: { hosts: { monitor-1: } }
