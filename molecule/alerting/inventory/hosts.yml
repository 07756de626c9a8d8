---
all:
  vars:
    monitoring_tls: true
kafka:
  children:
    kafka_controllers: { hosts: { node-1: {} } }
    kafka_brokers: { hosts: { node-1: {} } }
  vars:
    kafka_cluster_name: orders
    kafka_node_id: 1
    kafka_quorum_sizes: [1]
    kafka_replication_factor: 1
    kafka_min_insync_replicas: 1
monitoring:
  hosts: { monitor-1: {}, monitor-2: {} }
  vars:
    # Each Alertmanager tells the receiver on its own host, so the test sees which one has sent.
    alertmanager_receivers:
      - name: team
        webhook_configs: [{ url: "http://127.0.0.1:9199/team" }]
    alertmanager_timings:
      critical: { group_wait: 1s, group_interval: 2m, repeat_interval: 1h }
    # The tests start the proxy and the receiver of the remote write on monitor-1.
    alertmanager_external_url: http://127.0.0.1:8080/alertmanager
    prometheus_external_url: http://127.0.0.1:8080/prometheus
    prometheus_alert_rules:
      - alert: AddedJobIsUp
        expr: up{job="added"} == 1
        labels: { severity: info }
        annotations: { summary: "{{ $labels.job }} is up" }
    prometheus_scrape_configs:
      - job_name: added
        scheme: https
        static_configs: [{ targets: ["monitor-1:9093"] }]
        tls_config:
          ca_file: /etc/monitoring_tls/trust.pem
          cert_file: /etc/monitoring_tls/host.pem
          key_file: /etc/monitoring_tls/host.pem
    prometheus_remote_write:
      - url: http://127.0.0.1:9190/api/v1/write
        basic_auth: { username: kafka, password: Zq8vN2xLr7Tk }
        write_relabel_configs: [{ source_labels: [__name__], regex: up, action: keep }]
        queue_config: { batch_send_deadline: 1s }
