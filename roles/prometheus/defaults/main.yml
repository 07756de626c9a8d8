---
# Install and run Prometheus. If false, only rules and targets are written, for an existing Prometheus.
prometheus_install: true
# Version of Prometheus. 3.13 is the LTS release.
prometheus_version: "3.13.4"
# Port of Prometheus.
prometheus_port: 9090
# Address that Prometheus is bound to.
prometheus_bind_address: 0.0.0.0
# Directory of the time series database.
prometheus_data_dir: /var/lib/prometheus
# Retention by time and by size; whichever limit is reached first applies.
prometheus_retention_time: 15d
prometheus_retention_size: 10GB
# Interval for scraping targets and evaluating most rules.
prometheus_scrape_interval: 15s
# Scrape timeout; at most the interval.
prometheus_scrape_timeout: 10s
# Maximum number of samples per scrape, to protect Prometheus from too many labels; larger scrapes fail. 0 for no limit.
prometheus_sample_limit: 200000
# Labels added to alerts and federated series.
prometheus_external_labels: {}
# Folders on the host for the rules and the targets. For an existing Prometheus, the names of our files begin with kraftops-, and the
# targets folder also has kraftops-scrape.yml: add it to scrape_config_files of that Prometheus.
prometheus_rules_dir: /etc/prometheus/rules
prometheus_targets_dir: /etc/prometheus/targets
# systemd unit of an existing Prometheus, to reload it when rules change; empty for no reload.
prometheus_existing_unit: ""
# User of an existing Prometheus that asks for a login; empty for none. prometheus_existing_password has no default; store it in a vault.
prometheus_existing_user: ""
# Rules to add, such as [{alert: OrdersQuiet, expr: …, for: 10m, labels: {severity: warning}}]. Prometheus' templates in them stay text.
prometheus_alert_rules: []
# Rule files to add: absolute patterns on the control node.
prometheus_alert_rules_files: []
# Scrape jobs to add, and receivers of remote write, in Prometheus' own syntax. Store secrets in a vault.
prometheus_scrape_configs: []
prometheus_remote_write: []
# External URL for links in alerts; empty for Prometheus' default. If it has a path, the proxy must strip that.
prometheus_external_url: ""
# Folder on the control node with rules (*.yml) that replace all of the collection's; empty for the collection's own.
prometheus_content_dir: ""
# Alerts to install: core has those relevant for a person on call, full has all.
prometheus_alert_profile: core
# Alert thresholds that differ from the defaults, such as {lag_messages: 5000, log_dir_free: 0.3}; docs/alerts.md lists all.
prometheus_alert_thresholds: {}
# Topics (a regular expression) for which to alert when their traffic stops; empty for none.
prometheus_watched_topics: ""
# Factor for all durations: scrape interval and timeout, windows of rules, and how long a condition must hold before an alert fires. For
# tests; 1 is the default pace.
prometheus_time_scale: 1.0
# URL of a folder with the runbooks (<Alert>.md), for links in alerts; empty for the dashboard "Kafka runbooks" in Grafana.
prometheus_runbook_url: ""
# URL of Grafana, for links in alerts; empty for grafana_root_url, or else for Grafana on the monitoring host.
prometheus_dashboard_url: ""
# Additional command line arguments, one per entry; spaces and quotes are passed literally.
prometheus_arguments: []
