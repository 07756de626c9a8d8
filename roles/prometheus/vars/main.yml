---
__prometheus_home: "/opt/prometheus/prometheus-{{ prometheus_version }}"
# An existing Prometheus has its own web configuration.
__prometheus_url: >-
  {{ 'https' if __kafka_model.monitoring_tls and prometheus_install | bool else 'http' }}://{{
     prometheus_bind_address | kraftops.kafka.endpoint(prometheus_port, local=true) }}
__prometheus_content: "{{ prometheus_content_dir or (role_path | dirname | dirname ~ '/templates/rules') }}"
__prometheus_sources: "{{ query('ansible.builtin.fileglob', __prometheus_content ~ '/*.yml') | sort }}"
__prometheus_source_files: "{{ dict(__prometheus_sources | map('basename') | zip(query('ansible.builtin.file', *__prometheus_sources))) }}"
__prometheus_settings:
  profile: "{{ prometheus_alert_profile }}"
  thresholds: "{{ prometheus_alert_thresholds }}"
  time_scale: "{{ prometheus_time_scale }}"
  watched_topics: "{{ prometheus_watched_topics }}"
  runbook_url: "{{ prometheus_runbook_url }}"
  dashboard_url: "{{ prometheus_dashboard_url or __prometheus_grafana_url }}"
  scrape_interval: "{{ prometheus_scrape_interval }}"
  scrape_timeout: "{{ prometheus_scrape_timeout }}"
  sample_limit: "{{ prometheus_sample_limit }}"
  lag_exporter: "{{ kafka_exporter_implementation | default('danielqsj') }}"
  poll_interval: "{{ kafka_exporter_poll_interval | default('15s') }}"
# Rule files by name, and the scrape interval and timeout; validate.yml has already refused invalid settings.
__prometheus_rules: >-
  {{ __prometheus_source_files | kraftops.kafka.prometheus_rules(__kafka_model, __prometheus_settings, added=__prometheus_added.rules) }}
__prometheus_checked: "{{ __prometheus_source_files | kraftops.kafka.prometheus_rules(__kafka_model, __prometheus_settings, render=false) }}"
__prometheus_grafana: "{{ __kafka_model.monitoring_nodes[inventory_hostname] | default({}) }}"
__prometheus_grafana_url: >-
  {{ __prometheus_grafana | kraftops.kafka.grafana_address(
       grafana_root_url | default(''), grafana_settings.server | default({}) if '%(' in grafana_root_url | default('') else {})
     if __prometheus_grafana else '' }}
# The promtool of an existing Prometheus knows what its version accepts.
__prometheus_promtool: "{{ __prometheus_home ~ '/promtool' if prometheus_install | bool else 'promtool' }}"
# How Prometheus connects to programs that use TLS; some still do after the inventory has turned it off. Paths must match
# module_utils/_base/monitoring_tls.py.
__prometheus_tls_config:
  ca_file: /etc/monitoring_tls/trust.pem
  cert_file: /etc/monitoring_tls/host.pem
  key_file: /etc/monitoring_tls/host.pem
