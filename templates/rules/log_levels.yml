---
# Undeclared log levels, and the disk space of Kafka's own logs. The metrics come from kafka-log-check, which runs on every Kafka host every
# two minutes (docs/metrics.md). The alerts for data are those for log directories in hosts.yml.
thresholds:
  log_check_age_seconds: {default: 600, unit: seconds, says: age of kafka-log-check's latest metrics on a host}
  log_beyond_bound: {default: 1.01, unit: times, says: "size of one of Kafka's own logs, as a multiple of its maximum"}
  log_filesystem_fill_free: {default: 0.5, unit: ratio, says: "fraction of free space for Kafka's own logs above which the forecast is ignored"}
  log_filesystem_free: {default: 0.05, unit: ratio, says: "fraction of the filesystem of Kafka's own logs that is free"}
groups:
  - name: kafka_log_levels
    rules:
      # How much the logs may still grow. Files without a limit (`other`) are excluded: their growth is unknown.
      - record: kafka:host:log_growth_bytes
        expr: >-
          sum by (cluster, instance)
          (clamp_min(kafka_log_file_limit_bytes - on (cluster, instance, file) kafka_log_file_bytes, 0))
      - record: kafka:log_filesystem:free:ratio
        expr: max by (cluster, instance) (kafka_log_filesystem_free_bytes / kafka_log_filesystem_size_bytes)

      # Declared verbose levels and active temporary ones do not count as drift. The window bridges checks that a busy node did not answer, and a
      # change from DEBUG to TRACE.
      - alert: KafkaLogLevelVerbose
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: max by (cluster, instance, node_id, logger) (max_over_time(kafka_log_level_drift{live=~"DEBUG|TRACE"}[10m])) > 0
        for: 2h
        summary: "A verbose log level was left enabled on {{ $labels.instance }}"
        description: >-
          {{ $labels.logger }} of node {{ $labels.node_id }} ({{ $labels.instance }}) has been at DEBUG or TRACE for 2 hours. The inventory
          does not declare this level, and it is not a temporary one.
      # The file is old, the node did not answer, or there is no file at all although node_exporter is up to serve it.
      - alert: KafkaLogCheckFailing
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: >-
          max by (cluster, instance) (time() - node_textfile_mtime_seconds{file=~".*/kafka_logs\\.prom"}) > [[ log_check_age_seconds ]]
          or max by (cluster, instance) (time() - node_textfile_mtime_seconds{file=~".*/kafka_logs\\.prom"})
          and on (cluster, instance) kafka_log_level_check_success == 0 and on (cluster, instance) up{job="kafka"} == 1
          or max by (cluster, instance) (kafka:node:expected * [[ log_check_age_seconds ]])
          and on (cluster, instance) up{job="node"} == 1
          unless on (cluster, instance) node_textfile_mtime_seconds{file=~".*/kafka_logs\\.prom"}
          unless on (cluster) kafka:cluster:external
        for: 15m
        summary: "Logs and log levels of {{ $labels.instance }} are not checked"
        description: >-
          The metrics of kafka-log-check on {{ $labels.instance }} are {{ $value | humanizeDuration }} old or missing, or Kafka does not answer
          the check.

      - alert: KafkaLogBeyondBound
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: >-
          max by (cluster, instance, file) (kafka_log_file_bytes)
          > max by (cluster, instance, file) (kafka_log_file_limit_bytes) * [[ log_beyond_bound ]]
        for: 15m
        summary: "{{ $labels.file }} of {{ $labels.instance }} exceeds its maximum size"
        description: >-
          {{ $labels.file }} and its rolled files take {{ $value | humanize1024 }}B on {{ $labels.instance }}, more than the configured size
          and number of files allow.
      # Fires long before the filesystem fills: the logs may still grow by more than is free.
      - alert: KafkaLogFilesystemTooSmall
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: kafka:host:log_growth_bytes > max by (cluster, instance) (kafka_log_filesystem_free_bytes)
        for: 15m
        summary: "Kafka's logs can fill their filesystem on {{ $labels.instance }}"
        description: >-
          Kafka's own logs on {{ $labels.instance }} may still grow by {{ $value | humanize1024 }}B, but their filesystem has less than that
          free.
      # Also requires that little space is free: on an almost empty filesystem, a day's logs look like a steep trend.
      - alert: KafkaLogFilesystemFilling
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: >-
          kafka:log_filesystem:free:ratio < [[ log_filesystem_fill_free ]]
          and predict_linear(kafka:log_filesystem:free:ratio[1h], [[ seconds 4h ]]) < 0
        for: 10m
        summary: "The filesystem of Kafka's logs on {{ $labels.instance }} will be full within 4 hours"
        description: >-
          At the rate of the last hour, the filesystem of Kafka's own logs on {{ $labels.instance }} will be full within 4 hours;
          {{ $value | humanizePercentage }} is free.
      # Not critical: Kafka runs without its logs. If the filesystem also holds data, KafkaLogDirSpaceCritical pages someone.
      - alert: KafkaLogFilesystemFull
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-logs
        expr: kafka:log_filesystem:free:ratio < [[ log_filesystem_free ]]
        for: 5m
        summary: "The filesystem of Kafka's logs on {{ $labels.instance }} is nearly full"
        description: >-
          The filesystem of Kafka's own logs on {{ $labels.instance }} has {{ $value | humanizePercentage }} free. When it is full, log
          lines and heap dumps are lost.
