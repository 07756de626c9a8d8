---
# Install Grafana. If false, only the provisioning files and dashboards are written, for an existing Grafana.
grafana_install: true
# Version of Grafana.
grafana_version: "13.2.3"
# Port of Grafana.
grafana_port: 3000
# Address that Grafana is bound to.
grafana_bind_address: 0.0.0.0
# grafana_admin_password (no default, store it in a vault): password of the user admin; required if Grafana is installed.
# Directory of Grafana's database.
grafana_data_dir: /var/lib/grafana
# Directory for provisioning files.
grafana_provisioning_dir: /etc/grafana/provisioning
# Directory on the host for the dashboards. This role manages it: other files named *.json in it are removed.
grafana_dashboards_dir: /etc/grafana/dashboards/kafka
# Dashboards to add to the collection's: absolute patterns of files on the control node.
grafana_dashboard_files: []
# Data sources to add to the collection's, in the form of Grafana's provisioning. Store passwords in a vault.
grafana_datasources: []
# URL of Prometheus; empty for the one on this host.
grafana_prometheus_url: ""
# Account with which Grafana queries Prometheus; empty for prometheus_existing_user, if that is set. Store the password in a vault.
grafana_prometheus_user: ""
grafana_prometheus_password: ""
# Scrape interval of that Prometheus, which is the smallest useful step in graphs.
grafana_scrape_interval: 15s
# Data source type for the logs in log_shipper_urls (docs/logs.md): elasticsearch, which is built in, or
# grafana-opensearch-datasource, a plugin that must be installed.
grafana_logs_datasource: elasticsearch
# Account with which Grafana reads the logs; empty for that of the log shipper. Store the password in a vault.
grafana_logs_user: ""
grafana_logs_password: ""
# Link from a node in the dashboards to a search of its logs, with Grafana's placeholders: ${__field.labels.instance} is the node,
# ${__from:date:iso} and ${__to:date:iso} the time range. Empty for Grafana's Explore if log_shipper_urls is set, else no link.
grafana_logs_url: ""
# External URL for links, which may have a path; empty for Grafana's default.
grafana_root_url: ""
# Allow viewing dashboards without a login.
grafana_anonymous_viewers: false
# Additional settings for grafana.ini: {section: {key: value}}. Several Grafana instances with one database need the same
# security.secret_key; by default each host encrypts passwords with its own key.
grafana_settings: {}
# Folder on the control node with dashboards (*.json) that replace the collection's. To add some, use grafana_dashboard_files.
grafana_content_dir: ""
