---
# The request types in the rules. There are 81 on a broker and 45 on a controller; the others are rare or always zero.
__jmx_exporter_roles: "{{ __kafka_model.nodes[inventory_hostname].roles }}"
__jmx_exporter_client_requests: [Produce, FetchConsumer, FetchFollower]
__jmx_exporter_controller_requests: [BrokerHeartbeat, BrokerRegistration, AlterPartition]
__jmx_exporter_requests: >-
  {{ (__jmx_exporter_client_requests + ['Metadata'] if 'broker' in __jmx_exporter_roles else [])
     + (__jmx_exporter_controller_requests if 'controller' in __jmx_exporter_roles else []) }}
__jmx_exporter_phases:
  [RequestQueueTimeMs, LocalTimeMs, RemoteTimeMs, ThrottleTimeMs, ResponseQueueTimeMs, ResponseSendTimeMs]
