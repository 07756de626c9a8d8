---
# node-1 and monitor-1 stand in for Rocky Linux 9, with firewalld. node-2 has Debian's firewalld, node-3 ufw.
all:
  vars:
    kafka_firewall_enabled: true
    monitoring_tls: true
    monitoring_tls_jmx: true
kafka:
  children:
    kafka_controllers: { hosts: { node-1: {}, node-2: {}, node-3: {} } }
    kafka_brokers:
      hosts:
        node-1:
          kafka_node_id: 1
          kafka_rack: a
          host_package_names: { mtail: site-mtail }
          host_program_paths: { mtail: /opt/site/mtail }
        node-2: { kafka_node_id: 2, kafka_rack: b }
        node-3: { kafka_node_id: 3, kafka_rack: c }
  vars:
    kafka_cluster_name: orders
    kafka_firewall_clients: [10.213.0.0/16] # all test containers
    kafka_listeners: { partners: { port: 9097 } }
    kafka_topics: [{ name: orders, partitions: 3 }]
others: { hosts: { stranger: {} } }
monitoring: { hosts: { monitor-1: {} } }
