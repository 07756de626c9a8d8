---
# Events in Kafka's own logs, counted by mtail on each node (role mtail, docs/logs.md). Events logged while mtail was down are not counted.
thresholds:
  log_errors_per_minute: {default: 5, unit: events per minute, says: "ERROR and FATAL events in a node's logs, over five minutes"}
  log_denials_per_minute: {default: 10, unit: events per minute, says: "requests denied by a node's authorizer, over five minutes"}
groups:
  - name: kafka_log_events
    rules:
      # Events of the last five minutes. A series starts with its first event, and increase() sees only later ones. So a series that did not
      # exist five minutes ago counts in full, provided that mtail was already scraped then; otherwise the series may be old.
      - record: kafka:log_events:increase5m
        expr: >-
          sum by (cluster, instance, file, level, logger) (
          (kafka_log_events_total unless kafka_log_events_total offset 5m and on (cluster, instance) up{job="mtail"} offset 5m)
          or increase(kafka_log_events_total[5m]))

      - record: kafka:log_fatal_events:increase5m
        expr: >-
          sum by (cluster, instance, file) (
          (kafka_log_fatal_events_total unless kafka_log_fatal_events_total offset 5m and on (cluster, instance) up{job="mtail"} offset 5m)
          or increase(kafka_log_fatal_events_total[5m]))

      - alert: KafkaLogErrors
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: >-
          sum by (cluster, instance) (kafka:log_events:increase5m{level=~"ERROR|FATAL"}) / [[ seconds 5m ]] * 60
          > [[ log_errors_per_minute ]]
        for: 5m
        summary: "Many errors in the logs of {{ $labels.instance }}"
        description: >-
          Kafka on {{ $labels.instance }} logs {{ $value | printf "%.1f" }} errors per minute. The playbook kraftops.kafka.logs shows them,
          grouped.
      # Logged only when Kafka terminates or cannot start, so one event is enough.
      - alert: KafkaLogFatal
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: kafka:log_fatal_events:increase5m > 0
        keep_firing_for: 10m
        summary: "Kafka on {{ $labels.instance }} logged a fatal error"
        description: >-
          {{ $labels.file }} of {{ $labels.instance }} has {{ $value | printf "%.0f" }} fatal events in the last five minutes: Kafka is
          terminating or cannot start.
      # The authorizer logs denials at INFO and permitted requests at DEBUG.
      - alert: KafkaAuthorizationDenials
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: >-
          sum by (cluster, instance) (kafka:log_events:increase5m{file="kafka-authorizer.log", level="INFO"}) / [[ seconds 5m ]] * 60
          > [[ log_denials_per_minute ]]
        for: 5m
        summary: "{{ $labels.instance }} is denying many requests"
        description: >-
          The authorizer of {{ $labels.instance }} denies {{ $value | printf "%.1f" }} requests per minute.
      # Nodes with mtail disabled on purpose have no target.
      - alert: KafkaLogCounterDown
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: max by (cluster, instance, node_id) (up{job="mtail"}) == 0
        for: 5m
        summary: "Log events of {{ $labels.instance }} are not counted"
        description: >-
          mtail on {{ $labels.instance }} (id {{ $labels.node_id }}) does not answer: errors in this node's logs raise no alert.
