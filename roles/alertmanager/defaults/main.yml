---
# Install and run Alertmanager. If false, Prometheus and rolling restarts use those in alertmanager_urls, if any.
alertmanager_install: true
# Addresses of existing Alertmanagers, such as http://alerts:9093; empty for the installed ones.
alertmanager_urls: []
# Version of Alertmanager.
alertmanager_version: "0.34.1"
# Port of Alertmanager.
alertmanager_port: 9093
# Port for the communication between the Alertmanagers of several monitoring hosts; not opened with only one host.
alertmanager_cluster_port: 9094
# Address that both ports are bound to.
alertmanager_bind_address: 0.0.0.0
# Directory for silences and the notification log.
alertmanager_data_dir: /var/lib/alertmanager
# How long this data is kept.
alertmanager_retention: 120h
# Receivers of alerts: [{name: oncall, severities: [critical], webhook_configs: [{url: …}]}]. The lists are Alertmanager's own
# (email_configs, slack_configs, …); `severities` defaults to [critical, warning], `matchers` restricts it. Store secrets in a vault.
alertmanager_receivers: []
# Dead man's switch: receives the constantly firing alert Watchdog, and must notify someone when it stops: {webhook_configs: [{url: …}]}.
alertmanager_watchdog: {}
# SMTP settings for mail: {smarthost: "mail:587", from: kafka@example.com, auth_username: …, auth_password: …}.
alertmanager_smtp: {}
# How long alerts are grouped before they are sent, and when they are sent again, by severity. Your entries are added to these;
# {} for a severity, or for the whole variable, selects Alertmanager's own defaults.
alertmanager_timings:
  critical: {group_wait: 10s, group_interval: 1m, repeat_interval: 1h}
  warning: {group_wait: 1m, group_interval: 5m, repeat_interval: 12h}
  info: {group_wait: 5m, group_interval: 30m, repeat_interval: 24h}
  watchdog: {group_wait: 0s, group_interval: 1m, repeat_interval: 5m}
# External URL for links in notifications; empty for Alertmanager's default. If it has a path, the proxy must strip that.
alertmanager_external_url: ""
# Folder on the control node with inhibitions.yml (the inhibition rules); empty for the collection's own.
alertmanager_content_dir: ""
# Additional command line arguments, one per entry; spaces and quotes are passed literally.
alertmanager_arguments: []
