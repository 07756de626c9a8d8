---
# On a host that is only monitored, /etc/kafka belongs to the existing installation. module_utils/_preflight/external.py repeats this path.
__jmx_exporter_file: "{{ '/etc/jmx_exporter/kafka.yml' if inventory_hostname in __kafka_model.external_nodes else '/etc/kafka/jmx_exporter.yml' }}"
__jmx_exporter_endpoint: "{{ jmx_exporter_bind_address | kraftops.kafka.endpoint(jmx_exporter_port) }}"
__jmx_exporter_option: >-
  -javaagent:/opt/jmx_exporter/jmx_exporter-{{ jmx_exporter_version }}/jmx_prometheus_javaagent.jar={{
    __jmx_exporter_endpoint }}:{{ __jmx_exporter_file }}

# The request types that the rules export. A broker has 81 types and a controller 45; those not listed here are rare or always zero.
__jmx_exporter_roles: "{{ (__kafka_model.nodes[inventory_hostname] | default(__kafka_model.external_nodes[inventory_hostname])).roles }}"
__jmx_exporter_client_requests: [Produce, FetchConsumer, FetchFollower]
__jmx_exporter_controller_requests: [BrokerHeartbeat, BrokerRegistration, AlterPartition]
__jmx_exporter_requests: >-
  {{ (__jmx_exporter_client_requests + ['Metadata'] if 'broker' in __jmx_exporter_roles else [])
     + (__jmx_exporter_controller_requests if 'controller' in __jmx_exporter_roles else []) }}
__jmx_exporter_phases:
  [RequestQueueTimeMs, LocalTimeMs, RemoteTimeMs, ThrottleTimeMs, ResponseQueueTimeMs, ResponseSendTimeMs]
