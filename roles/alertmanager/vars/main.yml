---
__alertmanager_home: "/opt/alertmanager/alertmanager-{{ alertmanager_version }}"
__alertmanager_url: >-
  {{ 'https' if __kafka_model.monitoring_tls else 'http' }}://{{
     alertmanager_bind_address | kraftops.kafka.endpoint(alertmanager_port, local=true) }}
__alertmanager_secrets_dir: /etc/alertmanager/secrets
__alertmanager_content: "{{ alertmanager_content_dir or (role_path | dirname | dirname ~ '/templates/alertmanager') }}"
# Entries are added to the defaults. An empty mapping, as a whole or for a severity, leaves the timings to Alertmanager.
__alertmanager_timings: >-
  {{ alertmanager_timings and __kafka_defaults.alertmanager_timings | combine(alertmanager_timings, recursive=true)
     | combine(alertmanager_timings | dict2items | rejectattr('value') | items2dict) }}
__alertmanager_made: >-
  {{ alertmanager_receivers | kraftops.kafka.alertmanager_config(
       watchdog=alertmanager_watchdog, smtp=alertmanager_smtp, timings=__alertmanager_timings,
       inhibitions=lookup('ansible.builtin.file', __alertmanager_content ~ '/inhibitions.yml') | from_yaml,
       secrets_dir=__alertmanager_secrets_dir) }}
# The Alertmanagers on the other monitoring hosts; each instance retries until they answer.
__alertmanager_node: "{{ __kafka_model.monitoring_nodes[inventory_hostname] }}"
__alertmanager_advertised: >-
  {{ __alertmanager_node.address
     | kraftops.kafka.advertised_address(alertmanager_bind_address, __kafka_monitoring_report.report.names | default({})) }}
__alertmanager_peers: >-
  {{ __kafka_model.monitoring_nodes.values() | selectattr('alertmanager_install')
     | rejectattr('name', 'eq', inventory_hostname) | list }}
