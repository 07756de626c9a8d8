---
__grafana_home: "/opt/grafana/grafana-{{ grafana_version }}"
# The effective grafana.ini, because users may also set the protocol, address or administrator there.
__grafana_settings: "{{ __grafana_defaults | combine(grafana_settings, recursive=true) }}"
__grafana_access: "{{ __grafana_settings | kraftops.kafka.grafana_access }}"
__grafana_url: >-
  {{ 'http' if __grafana_settings.server.protocol == 'http' else 'https' }}://{{
     __grafana_settings.server.http_addr | kraftops.kafka.endpoint(__grafana_settings.server.http_port, local=true) }}{{ __grafana_access.path }}
__grafana_node: "{{ __kafka_model.monitoring_nodes[inventory_hostname] }}"
__grafana_prometheus_tls: >-
  {{ __kafka_model.monitoring_tls is not none and __grafana_node.prometheus_install and not grafana_prometheus_url }}
__grafana_prometheus_url: >-
  {{ grafana_prometheus_url or (('https' if __grafana_prometheus_tls else 'http') ~ '://'
     ~ (prometheus_bind_address | default(__kafka_defaults.prometheus_bind_address)
        | kraftops.kafka.endpoint(__grafana_node.prometheus_port, local=true))) }}
__grafana_prometheus_user: "{{ grafana_prometheus_user or prometheus_existing_user | default('', true) }}"
# Grafana reads the certificate and its key itself, but only when it starts.
__grafana_tls_files: >-
  {{ [__kafka_model.monitoring_tls.trust, __kafka_model.monitoring_tls.certificate] if __kafka_model.monitoring_tls else [] }}
__grafana_tls_texts:
  tlsCACert: "{{ '$__file{' ~ __grafana_tls_files[0] ~ '}' }}"
  tlsClientCert: "{{ '$__file{' ~ __grafana_tls_files[1] ~ '}' }}"
  tlsClientKey: "{{ '$__file{' ~ __grafana_tls_files[1] ~ '}' }}"
# Seconds that Prometheus may take to answer Grafana, because the play may have just started both.
__grafana_data_source_timeout: 30
# The Alertmanagers share their silences, so one is enough: the one on this host, or else the first.
__grafana_own_alertmanager: >-
  {{ 'https' if __kafka_model.alertmanager_tls else 'http' }}://{{
     __grafana_node.address | kraftops.kafka.endpoint(__grafana_node.alertmanager_port) }}
__grafana_alertmanager_url: >-
  {{ __grafana_own_alertmanager if __grafana_own_alertmanager in __kafka_model.alertmanagers
     else __kafka_model.alertmanagers | first | default('') }}
# Grafana's home page shows an error if this file is missing.
__grafana_has_overview: "{{ not grafana_content_dir or (grafana_content_dir ~ '/kafka-overview.json') is file }}"
# If Grafana's artifact is not available, everything except Grafana itself is set up.
__grafana_runs: "{{ grafana_install | bool and (__grafana_artifact.available | default(false)) }}"
__grafana_has_secrets: >-
  {{ __grafana_logs_urls | length > 0 or grafana_datasources | length > 0 or __grafana_prometheus_user | string | length > 0 }}
# If the group grafana does not exist, the secrets belong to the group root, which Grafana's container image runs with.
__grafana_secrets_group: "{{ 'grafana' if __grafana_runs | bool or __grafana_group.exists | default(false) else 'root' }}"
# Short of logging in, only this file shows whether the administrator's password is the one in the inventory.
__grafana_password_record: /etc/grafana/admin_password.applied
# Shared with the role log_shipper.
__grafana_logs_urls: "{{ log_shipper_urls | default([], true) }}"
__grafana_logs_user: "{{ grafana_logs_user or log_shipper_user | default('', true) }}"
__grafana_logs_password: "{{ grafana_logs_password if grafana_logs_user else log_shipper_password | default('', true) }}"
__grafana_logs_ca: "{{ log_shipper_ca | default('', true) }}"
# Grafana's ${ } placeholders must not be URL-encoded.
__grafana_logs_query: >-
  {{ {'kafka': {'datasource': 'kraftops-logs', 'range': {'from': 'FROM', 'to': 'TO'}, 'queries': [
       {'refId': 'A', 'datasource': {'type': grafana_logs_datasource, 'uid': 'kraftops-logs'}, 'query': 'host.name:"NODE"',
        'metrics': [{'type': 'logs', 'id': '1'}], 'bucketAggs': [], 'timeField': '@timestamp'}]}} }}
__grafana_logs_explore: >-
  {{ '/explore?schemaVersion=1&orgId=1&panes=' ~ (__grafana_logs_query | to_json(sort_keys=true) | urlencode
     | replace('NODE', '${__field.labels.instance}') | replace('FROM', '${__from}') | replace('TO', '${__to}')) }}
__grafana_logs_link: "{{ grafana_logs_url or (__grafana_logs_explore if __grafana_logs_urls | length > 0 else '') }}"

# Disables all outgoing connections: plugin downloads, version checks and usage reports.
__grafana_defaults:
  paths: {data: "{{ grafana_data_dir }}", logs: "{{ grafana_data_dir }}/log", plugins: "{{ grafana_data_dir }}/plugins",
          provisioning: "{{ grafana_provisioning_dir }}"}
  server: {protocol: http, http_addr: "{{ grafana_bind_address }}", http_port: "{{ grafana_port }}", root_url: "{{ grafana_root_url }}"}
  security: {admin_user: admin, admin_password: "$__file{/etc/grafana/admin_password}", disable_gravatar: true,
             secret_key: "{{ '$__file{/etc/grafana/secret_key}' if __grafana_secret_key.available | default(false) else '' }}"}
  users: {allow_sign_up: false}
  auth.anonymous: {enabled: "{{ grafana_anonymous_viewers | bool }}", org_role: Viewer}
  analytics: {reporting_enabled: false, check_for_updates: false, check_for_plugin_updates: false, feedback_links_enabled: false}
  # Keep preinstall_disabled: at each start the installer would try to update the bundled plugins, including Prometheus. It unloads a plugin
  # first and then cannot replace it, because the folder belongs to root, so the data source would stop working.
  plugins: {preinstall_disabled: true, preinstall_auto_update: false, plugin_admin_enabled: false,
            public_key_retrieval_disabled: true}
  news: {news_feed_enabled: false}
  snapshots: {external_enabled: false}
  log: {mode: console}
  dashboards: {default_home_dashboard_path: "{{ grafana_dashboards_dir ~ '/kafka-overview.json' if __grafana_has_overview | bool else '' }}"}
