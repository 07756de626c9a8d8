---
# Paths and names must match module_utils/_base/canary.py.
__kafka_canary_home: /opt/kafka_canary
__kafka_canary_python: 3.0.12
__kafka_canary_textfile_dir: "{{ node_exporter_textfile_dir | default(__kafka_defaults.node_exporter_textfile_dir) }}"
__kafka_canary_here: "{{ __kafka_model | kraftops.kafka.canary_settings if inventory_hostname == __kafka_model.monitoring | first else [] }}"

# These variables are evaluated on a broker.
__kafka_canary_cluster: "{{ __kafka_model.clusters[__kafka_model.nodes[inventory_hostname].cluster] }}"
__kafka_canary_principals:
  SASL_SSL: kraftops-canary
  SSL: "{{ __kafka_canary_cluster.monitor_principal }}"
