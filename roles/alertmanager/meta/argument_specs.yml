---
argument_specs:
  main:
    short_description: Alertmanager for the clusters of the inventory
    description:
      - Installs and runs Alertmanager on each monitoring host; several instances share silences and send each notification once.
      - By default, every receiver gets critical and warning alerts, grouped by cluster and alert. Alerts that only follow from another
        one are inhibited. The alert Watchdog has a separate receiver.
      - For users.
    options:
      alertmanager_install:
        type: bool
        description: Install and run Alertmanager. If false, Prometheus and rolling restarts use those in O(alertmanager_urls), if any.
        default: true
      alertmanager_urls:
        type: list
        elements: str
        description: Addresses of existing Alertmanagers, such as http://alerts:9093; empty for the installed ones.
        default: []
      alertmanager_version:
        type: str
        description: Version of Alertmanager.
        default: "0.34.1"
      alertmanager_port:
        type: int
        description: Port of Alertmanager.
        default: 9093
      alertmanager_cluster_port:
        type: int
        description: Port for the communication between the Alertmanagers of several monitoring hosts; not opened with only one host.
        default: 9094
      alertmanager_bind_address:
        type: str
        description: Address that both ports are bound to.
        default: "0.0.0.0"
      alertmanager_data_dir:
        type: str
        description: Directory for silences and the notification log.
        default: /var/lib/alertmanager
      alertmanager_retention:
        type: str
        description: How long this data is kept.
        default: 120h
      alertmanager_receivers:
        type: list
        elements: dict
        description:
          - "Receivers of alerts, such as C([{name: oncall, severities: [critical], webhook_configs: [{url: ...}]}])."
          - The lists are Alertmanager's own (C(email_configs), C(slack_configs), ...); C(severities) defaults to critical and warning,
            C(matchers) restricts it. Secrets are written to files that only Alertmanager and root can read. Store secrets in a vault.
        default: []
      alertmanager_watchdog:
        type: dict
        description: >-
          Dead man's switch, such as C({webhook_configs: [{url: ...}]}). Receives the constantly firing alert Watchdog, and must notify someone
          when it stops.
        default: {}
      alertmanager_smtp:
        type: dict
        description: SMTP settings without Alertmanager's prefix C(smtp_), such as C(smarthost), C(from), C(auth_username) and C(auth_password).
        default: {}
      alertmanager_timings:
        type: dict
        description: How long alerts are grouped before they are sent, and when they are sent again, by severity. Your entries are added to the
          defaults; C({}) for a severity, or for the whole variable, selects Alertmanager's own defaults.
        default:
          critical: {group_wait: 10s, group_interval: 1m, repeat_interval: 1h}
          warning: {group_wait: 1m, group_interval: 5m, repeat_interval: 12h}
          info: {group_wait: 5m, group_interval: 30m, repeat_interval: 24h}
          watchdog: {group_wait: 0s, group_interval: 1m, repeat_interval: 5m}
      alertmanager_external_url:
        type: str
        description: External URL for links in notifications; empty for Alertmanager's default. If it has a path, the proxy must strip that.
        default: ""
      alertmanager_content_dir:
        type: str
        description: Folder on the control node with inhibitions.yml (the inhibition rules); empty for the collection's own.
        default: ""
      alertmanager_arguments:
        type: list
        elements: str
        description: Additional command line arguments, one per entry; spaces and quotes are passed literally.
        default: []
