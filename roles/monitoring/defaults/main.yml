---
# TLS for node_exporter, Prometheus and Alertmanager, which then accept only clients with a certificate (docs/monitoring_tls.md). Set it for all hosts.
monitoring_tls: false
# Folder on the control node with the CA of these certificates; empty for .kafka_tls/_monitoring beside the inventory.
monitoring_tls_dir: ""
# TLS for Kafka's own metrics too, through a proxy in front of the JMX exporter. Needs monitoring_tls.
monitoring_tls_jmx: false
# Port of that proxy.
monitoring_tls_jmx_port: 9405
# IP address that the proxy is bound to.
monitoring_tls_jmx_bind_address: 0.0.0.0
