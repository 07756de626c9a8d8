---
# Beside inventory/hosts.yml: a broker with ufw that joins, and leaves again.
kafka:
  children:
    kafka_brokers: { hosts: { node-4: { kafka_node_id: 4, kafka_rack: a } } }
