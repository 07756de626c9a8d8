---
# Three brokers with two disks each. Who votes is in ../combined/hosts.yml, which the tests replace with an inventory that they edit.
kafka:
  children:
    kafka_brokers:
      hosts:
        node-1: { kafka_node_id: 11, kafka_rack: a }
        node-2: { kafka_node_id: 12, kafka_rack: b }
        node-3: { kafka_node_id: 13, kafka_rack: c }
  vars:
    kafka_cluster_name: worn
    kafka_log_dirs: [/var/lib/kafka/data, /var/lib/kafka/d2]
    node_exporter_install: false
    mtail_enabled: false
    kafka_roll_stall_timeout: 60
    kafka_users:
      demo:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/demo.password', length=24) }}"
        produce: ["*"]
        consume: { topics: ["*"], groups: ["*"] }
spare:
  hosts:
    controller-1: { kafka_node_id: 1, kafka_rack: a }
    controller-2: { kafka_node_id: 2, kafka_rack: b }
    controller-3: { kafka_node_id: 3, kafka_rack: c }
clients: { hosts: { client-1: {} } }
