---
__kafka_load_folder: /run/kafka_load_test
__kafka_load_nodes: "{{ __kafka_model | kraftops.kafka.cluster_nodes(__kafka_cluster.name) }}"
# Whether every broker of this host's cluster has finished the last round.
__kafka_load_goes_on: >-
  {{ __kafka_cluster.brokers | map('extract', hostvars, ['__kafka_load_rounds', 'stopped']) | map('default', 'no answer') | select | list == [] }}
