---
# The lag exporter connects with a certificate, and may only describe.
__kafka_users_monitor: "{{ __kafka_cluster.monitor_principal }}"
__kafka_users_acls:
  - {principal: "{{ __kafka_users_monitor }}", operation: describe, cluster: true}
  - {principal: "{{ __kafka_users_monitor }}", operation: describe, topic: "*"}
  # klag-exporter asks which topics are compacted, and each denial would be logged.
  - {principal: "{{ __kafka_users_monitor }}", operation: describe_configs, topic: "*"}
  - {principal: "{{ __kafka_users_monitor }}", operation: describe, group: "*"}
