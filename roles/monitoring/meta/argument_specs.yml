---
argument_specs:
  main:
    short_description: (Internal) Certificates of monitoring programs
    description:
      - Issues the certificate with which the monitoring programs of a host serve TLS and connect to each other, and renews it in time.
      - On request, serves the metrics of the JMX exporter with that certificate.
      - Prometheus, Alertmanager, node_exporter and Grafana are set up by roles of their own.
      - Internal. Run the playbook C(kraftops.kafka.site).
    options:
      monitoring_tls:
        description: TLS for node_exporter, Prometheus and Alertmanager, which then accept only clients with a certificate (docs/monitoring_tls.md).
          Set it for all hosts.
        type: bool
        default: false
      monitoring_tls_dir:
        description: Folder on the control node with the CA of these certificates; empty for .kafka_tls/_monitoring beside the inventory.
        type: str
        default: ''
      monitoring_tls_jmx:
        description: TLS for Kafka's own metrics too, through a proxy in front of the JMX exporter. Needs monitoring_tls.
        type: bool
        default: false
      monitoring_tls_jmx_port:
        description: Port of the proxy that O(monitoring_tls_jmx) puts in front of the JMX exporter.
        type: int
        default: 9405
      monitoring_tls_jmx_bind_address:
        description: IP address that the proxy is bound to.
        type: str
        default: 0.0.0.0
