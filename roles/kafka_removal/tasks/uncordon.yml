---
# Kafka would keep the setting for their ids, also after they are removed.
- name: Remove | Delete the setting that kept new replicas away
  kraftops.kafka.kafka_configs:
    nodes: "{{ __kafka_cluster_nodes }}"
    digest_key: "{{ __kafka_digest_key }}"
    operations: "{{ __kafka_removal.uncordon }}"
  when: __kafka_removal.uncordon | length > 0
