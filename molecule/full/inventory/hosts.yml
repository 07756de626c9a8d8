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
    kafka_heap: 1g
    kafka_topics: >-
      {{ range(1000) | map('string') | map('regex_replace', '^(.+)$', '{name: topic-\1, partitions: 4}') | map('from_yaml') | list }}
    kafka_users: "{{ dict(range(400) | map('string') | map('regex_replace', '^', 'user-') | product([full_user])) }}"
    full_user:
      password: "{{ lookup('ansible.builtin.password', inventory_dir ~ '/.kafka_tls/users.password', length=24) }}"
      produce: ["topic-*"]
      consume: { topics: ["topic-*"], groups: ["group-*"] }
monitoring:
  hosts: { monitor-1: {} }
  vars:
    kafka_exporter_implementation: builtin
