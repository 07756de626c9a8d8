---
argument_specs:
  main:
    short_description: Prometheus for the clusters of the inventory
    description:
      - Installs and runs Prometheus with targets and rules for all clusters of the inventory.
      - For users.
    options:
      prometheus_install:
        type: bool
        description: Install and run Prometheus. If false, only rules and targets are written, for an existing Prometheus.
        default: true
      prometheus_version:
        type: str
        description: Version of Prometheus. 3.13 is the LTS release.
        default: "3.13.4"
      prometheus_port:
        type: int
        description: Port of Prometheus.
        default: 9090
      prometheus_bind_address:
        type: str
        description: Address that Prometheus is bound to.
        default: "0.0.0.0"
      prometheus_data_dir:
        type: str
        description: Directory of the time series database.
        default: "/var/lib/prometheus"
      prometheus_retention_time:
        type: str
        description: Retention of series by time.
        default: "15d"
      prometheus_retention_size:
        type: str
        description: Maximum size of the series; the oldest are deleted first.
        default: "10GB"
      prometheus_scrape_interval:
        type: str
        description: Interval for scraping targets and evaluating most rules.
        default: "15s"
      prometheus_scrape_timeout:
        type: str
        description: Scrape timeout; at most the interval.
        default: "10s"
      prometheus_sample_limit:
        type: int
        description: Maximum number of samples per scrape, to protect Prometheus from too many labels; larger scrapes fail. 0 for no limit.
        default: 200000
      prometheus_external_labels:
        type: dict
        description: Labels added to alerts and federated series.
        default: {}
      prometheus_rules_dir:
        type: str
        description:
          - Folder on the host for the rules. This role manages it, and removes other files named *.yml in it.
          - For an existing Prometheus, only files with names that begin with C(kraftops-) are written and removed.
        default: /etc/prometheus/rules
      prometheus_targets_dir:
        type: str
        description:
          - Folder on the host for the targets, managed like O(prometheus_rules_dir).
          - For an existing Prometheus, it also has C(kraftops-scrape.yml); add that file to C(scrape_config_files).
        default: /etc/prometheus/targets
      prometheus_existing_unit:
        type: str
        description: systemd unit of an existing Prometheus, to reload it when rules change; empty for no reload.
        default: ""
      prometheus_existing_user:
        type: str
        description: User of an existing Prometheus that asks for a login (HTTP basic authentication); empty for none.
        default: ""
      prometheus_existing_password:
        type: str
        description: Password of O(prometheus_existing_user). Store it in a vault.
      prometheus_alert_rules:
        type: list
        elements: dict
        description:
          - "Alerts and recording rules to add to the collection's, such as C([{alert: OrdersQuiet, expr: ..., for: 10m}])."
          - Prometheus' templates in them stay text. If your own play runs this role, mark such a text with C(!unsafe).
        default: []
      prometheus_alert_rules_files:
        type: list
        elements: str
        description: Rule files to add to the collection's, as absolute patterns on the control node. They are copied unchanged.
        default: []
      prometheus_scrape_configs:
        type: list
        elements: dict
        description: Scrape jobs to add to the collection's, in the syntax of Prometheus' C(scrape_configs). Store secrets in a vault.
        default: []
      prometheus_remote_write:
        type: list
        elements: dict
        description:
          - Receivers of remote write, in the syntax of Prometheus' C(remote_write). Store secrets in a vault.
          - Not for an existing Prometheus.
        default: []
      prometheus_external_url:
        type: str
        description:
          - External URL for links in alerts; empty for Prometheus' default. If it has a path, the proxy must strip that.
          - An existing Prometheus that does not answer at C(/) is reloaded below this path.
        default: ""
      prometheus_content_dir:
        type: str
        description: Folder on the control node with rules (*.yml) that replace all of the collection's; empty for the collection's own.
        default: ""
      prometheus_alert_profile:
        type: str
        choices: [core, full]
        description: Alerts to install; V(core) has those relevant for a person on call, V(full) has all.
        default: core
      prometheus_alert_thresholds:
        type: dict
        description: Alert thresholds that differ from the defaults, by name. C(docs/alerts.md) lists all with unit, meaning and default.
        default: {}
      prometheus_watched_topics:
        type: str
        description: Topics (a regular expression) for which to alert when their traffic stops; empty for none.
        default: ""
      prometheus_time_scale:
        type: float
        description:
          - Factor for all durations, which are the scrape interval and timeout, the windows of rules, and how long a condition must hold
            before an alert fires. For tests; 1 is the default pace.
        default: 1.0
      prometheus_runbook_url:
        type: str
        description: URL of a folder with the runbooks (C(<Alert>.md)), for links in alerts; empty for the dashboard "Kafka runbooks" in Grafana.
        default: ""
      prometheus_dashboard_url:
        type: str
        description: URL of Grafana, for links in alerts; empty for C(grafana_root_url), or else for Grafana on the monitoring host.
        default: ""
      prometheus_arguments:
        type: list
        elements: str
        description: Additional command line arguments, one per entry; spaces and quotes are passed literally.
        default: []
