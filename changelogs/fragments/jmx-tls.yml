---
minor_changes:
  - monitoring_tls_jmx - Prometheus can scrape Kafka's own metrics with TLS and a client certificate. Renewals do not restart Kafka.
