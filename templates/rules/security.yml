---
# Certificates and logins. None of these fires in a cluster without TLS.
thresholds:
  certificate_days: {default: 30, unit: days, says: remaining validity of a certificate (warning)}
  certificate_days_critical: {default: 7, unit: days, says: remaining validity of a certificate (critical)}
  authentication_failures: {default: 50, unit: failures in 10 minutes, says: failed logins on one listener of a node}
groups:
  - name: kafka_security
    rules:
      - alert: KafkaCertificateExpiresSoon
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: (kafka_tls_certificate_expiry_timestamp_seconds - time()) / 86400 < [[ certificate_days ]]
        for: 1h
        summary: "A certificate on {{ $labels.instance }} expires soon"
        description: >-
          {{ $labels.path }} on {{ $labels.instance }} expires in {{ $value | humanize }} days.
      - alert: KafkaCertificateExpiresVerySoon
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-brokers
        expr: (kafka_tls_certificate_expiry_timestamp_seconds - time()) / 86400 < [[ certificate_days_critical ]]
        for: 10m
        summary: "A certificate on {{ $labels.instance }} expires within days"
        description: >-
          {{ $labels.path }} on {{ $labels.instance }} expires in {{ $value | humanize }} days. After that, new connections that rely on it fail.
      - alert: KafkaCertificateNotServed
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: >-
          sum by (cluster, instance) (kafka_tls_listener_outdated) > 0
        for: 1h
        summary: "{{ $labels.instance }} serves an outdated certificate"
        description: >-
          For an hour, {{ $value }} listeners of {{ $labels.instance }} have been serving a different certificate from the one on disk.
      - alert: KafkaControllerLoginFailing
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-brokers
        expr: >-
          sum by (cluster, instance) (increase(kafka_server_raftchannelmetrics_failed_authentication_total[2m])) > 0
        for: 5m
        summary: "{{ $labels.instance }} cannot log in to a controller"
        description: >-
          {{ $value | humanize }} logins or TLS handshakes between {{ $labels.instance }} and the controllers failed within 2 minutes.
      - alert: KafkaAuthenticationFailures
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: >-
          sum by (cluster, instance, listener) (increase(kafka_server_socketservermetrics_failed_authentication_total[10m]))
          > [[ authentication_failures ]]
        for: 10m
        summary: "Many logins to {{ $labels.instance }} are failing"
        description: >-
          {{ $value | humanize }} logins failed on listener {{ $labels.listener }} of {{ $labels.instance }} within 10 minutes.
      - alert: KafkaReauthenticationFailures
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: >-
          sum by (cluster, instance, listener) (increase(kafka_server_socketservermetrics_failed_reauthentication_total[10m])) > 0
        for: 15m
        summary: "Clients of {{ $labels.instance }} cannot renew their logins"
        description: >-
          {{ $value | humanize }} connections to listener {{ $labels.listener }} of {{ $labels.instance }} failed to renew their login within
          10 minutes.
      - alert: KafkaPlaintextConnections
        profile: full
        severity: info
        since: "3.9"
        dashboard: kafka-brokers
        expr: >-
          sum by (cluster) (kafka_plaintext_connections) > 0
        for: 1h
        summary: "Clients still connect to {{ $labels.cluster }} without TLS"
        description: >-
          {{ $labels.cluster }} has moved to TLS, but still has {{ $value }} connections without it.
