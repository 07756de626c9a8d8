---
argument_specs:
  main:
    short_description: Grafana with the Kafka dashboards
    description:
      - Installs and runs Grafana with its data source and the Kafka dashboards, or only writes the files.
      - For users.
    options:
      grafana_install:
        type: bool
        description: Install Grafana. If false, only the provisioning files and dashboards are written, for an existing Grafana.
        default: true
      grafana_version:
        type: str
        description: Version of Grafana.
        default: "13.2.3"
      grafana_port:
        type: int
        description: Port of Grafana.
        default: 3000
      grafana_bind_address:
        type: str
        description: Address that Grafana is bound to.
        default: "0.0.0.0"
      grafana_data_dir:
        type: str
        description: Directory of Grafana's database.
        default: "/var/lib/grafana"
      grafana_provisioning_dir:
        type: str
        description: Directory for provisioning files.
        default: "/etc/grafana/provisioning"
      grafana_dashboards_dir:
        type: str
        description: "Directory on the host for the dashboards. This role manages it: other files named *.json in it are removed."
        default: "/etc/grafana/dashboards/kafka"
      grafana_dashboard_files:
        type: list
        elements: str
        description: >-
          Dashboards to add to the collection's: absolute patterns of files on the control node. One that was exported for sharing gets
          its data sources and constants filled in.
        default: []
      grafana_datasources:
        type: list
        elements: dict
        description: >-
          Data sources to add to the collection's, in the form of Grafana's provisioning, such as
          C([{name: Loki, type: loki, url: "http://loki:3100"}]). A dollar sign stays text. Store passwords in a vault.
        default: []
      grafana_prometheus_url:
        type: str
        description: URL of Prometheus; empty for the one on this host.
        default: ""
      grafana_prometheus_user:
        type: str
        description: Account with which Grafana queries Prometheus; empty for prometheus_existing_user, if that is set.
        default: ""
      grafana_prometheus_password:
        type: str
        description: Password of grafana_prometheus_user. Store it in a vault.
        default: ""
      grafana_scrape_interval:
        type: str
        description: Scrape interval of that Prometheus, which is the smallest useful step in graphs.
        default: "15s"
      grafana_logs_datasource:
        type: str
        description: >-
          Data source type for the logs in log_shipper_urls: elasticsearch, which is built in, or grafana-opensearch-datasource, a plugin
          that must be installed.
        choices: [elasticsearch, grafana-opensearch-datasource]
        default: elasticsearch
      grafana_logs_user:
        type: str
        description: Account with which Grafana reads the logs; empty for that of the log shipper.
        default: ""
      grafana_logs_password:
        type: str
        description: Password of grafana_logs_user. Store it in a vault.
        default: ""
      grafana_logs_url:
        type: str
        description: >-
          Link from a node in the dashboards to a search of its logs, with Grafana's placeholders: ${__field.labels.instance} is the node,
          ${__from:date:iso} and ${__to:date:iso} the time range. Empty for Grafana's Explore if log_shipper_urls is set, else no link.
        default: ""
      grafana_root_url:
        type: str
        description: External URL for links, which may have a path; empty for Grafana's default.
        default: ""
      grafana_anonymous_viewers:
        type: bool
        description: Allow viewing dashboards without a login.
        default: false
      grafana_settings:
        type: dict
        description: >-
          Additional settings for grafana.ini: {section: {key: value}}. Several Grafana instances with one database need the same
          security.secret_key; by default each host encrypts passwords with its own key.
        default: {}
      grafana_content_dir:
        type: str
        description: Folder on the control node with dashboards (*.json) that replace the collection's. To add some, use grafana_dashboard_files.
        default: ""
      grafana_admin_password:
        type: str
        description: Password of the user admin. Required if Grafana is installed; it has no default.
        no_log: true
