---
__kafka_exporter_programs:
  danielqsj:
    component: kafka_exporter
    version: "{{ kafka_exporter_version }}"
    binary: "/opt/kafka_exporter/kafka_exporter-{{ kafka_exporter_version }}/kafka_exporter"
    packages: []
    ready: /healthz  # served only once it has reached a broker
  klag-exporter:
    component: klag_exporter
    version: "{{ kafka_exporter_klag_version }}"
    binary: "/opt/klag_exporter/klag_exporter-{{ kafka_exporter_klag_version }}/klag-exporter"
    packages: [curl, openssl, libsasl2-2, zlib1g]
    ready: /  # it keeps running without a broker
  builtin:
    component: kafka_python
    version: 3.0.12
    binary: /opt/kafka_lag_exporter/bin/kafka-lag-exporter
    packages: []
    ready: /  # the brokers may accept its login only after their restart, later in the same run
__kafka_exporter_program: "{{ __kafka_exporter_programs[kafka_exporter_implementation] }}"
# For these clusters, the inventory supplies the exporter's login.
__kafka_exporter_logins: "{{ __kafka_model.found_exporters.values() | list + __kafka_model.external_clusters.values() | list }}"
__kafka_exporter_clusters: "{{ __kafka_model.clusters.values() | rejectattr('security', 'eq', 'found') | list + __kafka_exporter_logins }}"
__kafka_exporter_everywhere: "{{ '::' if ':' in __kafka_model.monitoring_nodes[inventory_hostname].address else '0.0.0.0' }}"
__kafka_exporter_address: "{{ '127.0.0.1' if __kafka_model.lag_exporter_local else kafka_exporter_bind_address }}"
__kafka_exporter_bound: >-
  {{ __kafka_exporter_everywhere if __kafka_exporter_address in ['', '0.0.0.0'] else __kafka_exporter_address }}
__kafka_exporter_klag_host: "{{ __kafka_exporter_bound | kraftops.kafka.endpoint(kafka_exporter_port) | regex_replace(':[0-9]+$', '') }}"
