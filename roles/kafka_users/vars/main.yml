---
# The lag exporter connects with a certificate, and has only describe permissions.
__kafka_users_monitor: "{{ __kafka_cluster.monitor_principal }}"
__kafka_users_acls:
  - {principal: "{{ __kafka_users_monitor }}", operation: describe, cluster: true}
  - {principal: "{{ __kafka_users_monitor }}", operation: describe, topic: "*"}
  # klag-exporter asks which topics are compacted, and each denial would be logged.
  - {principal: "{{ __kafka_users_monitor }}", operation: describe_configs, topic: "*"}
  - {principal: "{{ __kafka_users_monitor }}", operation: describe, group: "*"}
# Where clients have no passwords, the canary uses the same certificate. Unless they are listed here, its ACLs would count as undeclared.
__kafka_users_canary_acls:
  - {principal: "{{ __kafka_users_monitor }}", operation: write, topic: __kraftops_canary}
  - {principal: "{{ __kafka_users_monitor }}", operation: read, topic: __kraftops_canary}
  - {principal: "{{ __kafka_users_monitor }}", operation: read, group: __kraftops_canary}
__kafka_users_with_canary: "{{ __kafka_cluster.canary and __kafka_cluster.client_protocol == 'SSL' }}"
# In a found cluster, the exporter may have no user. Where resources without ACLs are open, ACLs on * would close all of them.
__kafka_users_with_monitor: "{{ __kafka_users_monitor | length > 0 and __kafka_cluster.acl_default == 'deny' }}"
# The role kafka_connect manages these.
__kafka_users_connect: "{{ (__kafka_model | kraftops.kafka.connect_access(__kafka_cluster.name)).kept }}"
__kafka_users_confirmed: "{{ (lookup('kraftops.kafka.confirmed', 'kafka_confirm_security') or '').split(',') | map('trim') | list }}"
