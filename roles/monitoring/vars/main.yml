---
__monitoring_textfile_dir: "{{ node_exporter_textfile_dir | default(__kafka_defaults.node_exporter_textfile_dir) }}"
__monitoring_metrics: "{{ __monitoring_textfile_dir }}/monitoring_tls.prom"
__monitoring_hosts: "{{ __kafka_model.workers | combine(__kafka_model.nodes, __kafka_model.external_nodes, __kafka_model.monitoring_nodes) }}"

# The JMX exporter reads a key store only when Kafka starts, so if it served TLS itself, each renewal would need a rolling restart.
__monitoring_has_proxy: >-
  {{ monitoring_tls_jmx | bool and (inventory_hostname in __kafka_model.nodes or inventory_hostname in __kafka_model.external_nodes) }}
__monitoring_system: >-
  {{ __kafka_report.report | default(__kafka_components_report.report) | default({}) | kraftops.kafka.host_system }}
__monitoring_proxy_config: /etc/monitoring_tls/jmx_proxy.conf
__monitoring_agent: >-
  {{ jmx_exporter_bind_address | default(__kafka_defaults.jmx_exporter_bind_address)
     | kraftops.kafka.endpoint(jmx_exporter_port | default(__kafka_defaults.jmx_exporter_port), local=true) }}
