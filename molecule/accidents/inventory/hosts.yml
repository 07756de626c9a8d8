---
# The default Kafka with its default security. Four brokers, so that any one can leave; the client runs on a host that no accident hits.
kafka:
  children:
    kafka_controllers:
      hosts:
        controller-1: { kafka_node_id: 1, kafka_rack: a }
        controller-2: { kafka_node_id: 2, kafka_rack: b }
        controller-3: { kafka_node_id: 3, kafka_rack: c }
    kafka_brokers:
      hosts:
        broker-1: { kafka_node_id: 11, kafka_rack: a }
        broker-2: { kafka_node_id: 12, kafka_rack: b }
        broker-3: { kafka_node_id: 13, kafka_rack: c }
        broker-4: { kafka_node_id: 14, kafka_rack: a }
  vars:
    kafka_cluster_name: unlucky
    # The first is beside Kafka's programs, where an uninstall must leave it.
    kafka_log_dirs: [/opt/kafka/data, /var/lib/kafka/d2]
    node_exporter_install: false
    mtail_enabled: false
    # After a lost disk, a run often waits for what cannot come.
    kafka_roll_stall_timeout: 60
    kafka_users:
      demo:
        password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/demo.password', length=24) }}"
        produce: ["*"]
        consume: { topics: ["*"], groups: ["*"] }
clients: { hosts: { client-1: {} } }
