---
# Shipping Kafka's logs to the search server. The metrics come from the log shipper on each Kafka host (docs/log_shipping.md) and exist only
# where it is enabled.
thresholds:
  log_shipping_age_seconds: {default: 600, unit: seconds, says: time since the search server last confirmed all events that the shipper had read}
  log_shipping_rejected: {default: 1, unit: events, says: events within 15 minutes that the search server rejected}
groups:
  - name: kafka_log_shipping
    rules:
      # The checkpoint is renewed every few seconds, even on a quiet node; it stops when the server does not answer or the shipper is down.
      - alert: KafkaLogShippingStalled
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: >-
          max by (cluster, instance) (time() - kafka_log_shipper_checkpoint_timestamp_seconds) > [[ log_shipping_age_seconds ]]
        for: 5m
        summary: "Logs of {{ $labels.instance }} are not reaching the search server"
        description: >-
          For {{ $value | humanizeDuration }}, the search server has not confirmed everything that Kafka logged on {{ $labels.instance }}. The
          events remain in Kafka's own log files until those are rotated away.
      # The server rejects either individual documents or whole requests (password, permissions).
      - alert: KafkaLogShippingErrors
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: >-
          max by (cluster, instance) (increase(kafka_log_shipper_rejected_total[15m])) >= [[ log_shipping_rejected ]]
          or max by (cluster, instance) (kafka_log_shipper_refused_status) > 0
        for: 2m
        summary: "The search server rejects logs of {{ $labels.instance }}"
        description: >-
          The search server rejects logs of {{ $labels.instance }}. If `kafka_log_shipper_refused_status` is not 0, it rejects all requests, and
          {{ $value | humanize }} is the HTTP status. Otherwise, that is the number of events rejected within 15 minutes, which are saved in
          `/var/lib/log_shipper/rejected.log`.
