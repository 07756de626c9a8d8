---
# Kafka Connect and mirrors. Prometheus gets these rules only if the inventory has workers.
thresholds:
  connect_probe_age_seconds: {default: 180, unit: seconds, says: age of the latest results of a worker's probe}
  connect_rebalances: {default: 5, unit: rebalances in 5 minutes, says: rebalances of a cluster's workers}
  mirror_lag_seconds: {default: 300, unit: seconds, says: age of the oldest message that a mirror has not copied}
  mirror_retention_used: {default: 0.5, unit: ratio, says: a mirror's lag as a share of the topic's retention time on the source}
groups:
  - name: kafka_workers_and_mirrors
    needs: workers
    rules:
      - record: kafka:worker:expected
        each: worker
        expr: vector(1)
      - record: kafka:connector:expected
        each: connector
        expr: vector(1)
      - record: kafka:mirror:expected
        each: mirror
        expr: vector(1)
      # node_exporter goes on serving the file of a probe that has stopped, and a worker that is cut off goes on reporting old states.
      # The other records therefore take values only from workers for which this one is 1.
      - record: kafka:worker:healthy
        expr: >-
          max by (cluster, instance) (kafka_connect_worker_healthy
          and time() - kafka_connect_probe_timestamp_seconds < [[ connect_probe_age_seconds ]])
      # 0 healthy, 1 not probed, 2 unhealthy, 3 no answer.
      - record: kafka:worker:state
        expr: >-
          (3 * kafka:worker:expected unless on (cluster, instance) up{job="kafka_connect"} == 1)
          or 2 * (1 - kafka:worker:healthy) * kafka:worker:expected or 1 * kafka:worker:expected
      - record: kafka:connector:state
        expr: max by (cluster, connector, state) (kafka_connect_connector_state and on (cluster, instance) kafka:worker:healthy == 1)
      # A run tells Prometheus about a new connector before it rolls the brokers, and creates it afterwards. It is not missing until it has existed.
      - record: kafka:connector:seen
        expr: kafka:connector:expected and on (cluster, connector) (kafka:connector:state or last_over_time(kafka:connector:seen[6h]))
      - record: kafka:connector:tasks
        expr: max by (cluster, connector, state) (kafka_connect_tasks and on (cluster, instance) kafka:worker:healthy == 1)
      - record: kafka:mirror:active
        expr: max by (cluster, mirror) (kafka_mirror_active and on (cluster, instance) kafka:worker:healthy == 1) or kafka:mirror:expected
      - record: kafka:mirror:measured
        expr: >-
          max by (cluster, instance, mirror) (kafka_mirror_measured == 1)
          and on (cluster, instance) kafka:worker:healthy == 1 and on (cluster, mirror) kafka:mirror:active == 1
      - record: kafka:mirror_topic:lag:messages
        expr: max by (cluster, mirror, topic) (kafka_mirror_lag_messages and on (cluster, instance, mirror) kafka:mirror:measured)
      - record: kafka:mirror_topic:lag:seconds
        expr: max by (cluster, mirror, topic) (kafka_mirror_lag_seconds and on (cluster, instance, mirror) kafka:mirror:measured)
      - record: kafka:mirror_topic:retention_used:ratio
        expr: >-
          max by (cluster, mirror, topic) (kafka_mirror_lag_seconds / (kafka_mirror_source_retention_seconds > 0)
          and on (cluster, instance, mirror) kafka:mirror:measured)
      - record: kafka:mirror:stale_groups
        expr: max by (cluster, mirror) (kafka_mirror_stale_groups and on (cluster, instance, mirror) kafka:mirror:measured)
      - record: kafka:mirror:findings
        expr: max by (cluster, mirror, kind) (kafka_mirror_findings and on (cluster, instance) kafka:worker:healthy == 1)

      # The other workers take over its tasks. If they cannot, the alerts about tasks and mirrors page.
      - alert: KafkaConnectWorkerDown
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-connect
        expr: kafka:worker:state > 0
        for: 5m
        summary: "The Connect worker {{ $labels.instance }} is down or not monitored"
        description: >-
          The worker {{ $labels.instance }} of {{ $labels.cluster }}
          {{ if eq $value 3.0 }}does not answer Prometheus{{ else if eq $value 2.0 }}runs, but fails its health check
          {{- else }}runs, but the results of its probe are missing or older than [[ connect_probe_age_seconds ]] s{{ end }}.
      # The window bridges the moments in which a restarted task runs. A mirror has no tasks until a topic or a group matches.
      - alert: KafkaConnectTasksFailed
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-connect
        expr: >-
          sum by (cluster, connector) (max_over_time(kafka:connector:tasks{state="failed"}[2m])
          or kafka:connector:tasks{state=~"unassigned|restarting"}) > 0
          or 0 * max by (cluster, connector) (kafka:connector:state{state!~"running|paused|stopped"}
          or (kafka:connector:state{state="running", connector!~"mirror-.+-(source|checkpoint)"}
          unless on (cluster, connector) kafka:connector:tasks > 0)
          or (kafka:connector:seen unless on (cluster, connector) kafka:connector:state))
        for: 5m
        summary: "The connector {{ $labels.connector }} has failed or missing tasks"
        description: >-
          The connector {{ $labels.connector }} of {{ $labels.cluster }}
          {{ if gt $value 0.0 }}has {{ $value }} tasks that do not run{{ else }}has failed, has no tasks, or is reported by no healthy worker{{ end }}.
      - alert: KafkaConnectRebalancing
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-connect
        expr: >-
          count by (cluster) (kafka_connect_worker_rebalancing{job="kafka_connect"} == 1
          or increase(kafka_connect_worker_rebalances_total{job="kafka_connect"}[5m]) > [[ connect_rebalances ]])
        for: 15m
        summary: "The Connect workers of {{ $labels.cluster }} keep rebalancing"
        description: >-
          {{ $value }} workers of {{ $labels.cluster }} are stuck in a rebalance, or rebalance more than [[ connect_rebalances ]] times in 5 minutes.
      # increase() misses what a new task skips before its first scrape.
      - alert: KafkaConnectRecordsSkipped
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-connect
        expr: >-
          sum by (cluster, connector) (
          (kafka_connect_task_records_skipped_total > 0 unless last_over_time(kafka_connect_task_records_skipped_total[1h] offset 15m))
          or increase(kafka_connect_task_records_skipped_total[15m])) > 0
        summary: "The connector {{ $labels.connector }} skips records"
        description: >-
          The connector {{ $labels.connector }} of {{ $labels.cluster }} skipped {{ $value | humanize }} records within 15 minutes.
      # It pages, because KafkaMirrorNearRetention cannot fire while the lag is unknown, which has the value -1 here.
      - alert: KafkaMirrorBehind
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-connect
        expr: >-
          max by (cluster, mirror) (kafka:mirror_topic:lag:seconds) > [[ mirror_lag_seconds ]]
          or -1 * (kafka:mirror:active == 1 unless on (cluster, mirror) kafka:mirror:measured)
        for: 10m
        summary: "The mirror {{ $labels.mirror }} is behind, or its lag is unknown"
        description: >-
          The mirror {{ $labels.mirror }} into {{ $labels.cluster }}
          {{ if lt $value 0.0 }}cannot be measured, and may be copying nothing{{ else }}is {{ $value | humanizeDuration }} behind its source{{ end }}.
      - alert: KafkaMirrorNearRetention
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-connect
        expr: max by (cluster, mirror) (kafka:mirror_topic:retention_used:ratio) > [[ mirror_retention_used ]]
        for: 5m
        keep_firing_for: 5m
        summary: "The mirror {{ $labels.mirror }} may lose messages to the source's retention"
        description: >-
          The lag of the mirror {{ $labels.mirror }} into {{ $labels.cluster }} is {{ $value | humanizePercentage }} of a topic's retention time on
          the source.
      - alert: KafkaMirrorCopyDiffers
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-connect
        expr: sum by (cluster, mirror) (kafka:mirror:findings) > 0
        for: 5m
        keep_firing_for: 5m
        summary: "The copies of the mirror {{ $labels.mirror }} differ from their source"
        description: >-
          In {{ $value }} places, {{ $labels.cluster }} may lack messages that the mirror {{ $labels.mirror }} should have copied, or has others.
      - alert: KafkaMirrorOffsetsStale
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-connect
        expr: kafka:mirror:stale_groups > 0
        for: 30m
        summary: "The mirror {{ $labels.mirror }} does not keep group offsets up to date"
        description: >-
          {{ $value }} consumer groups of the mirror {{ $labels.mirror }} have missing or outdated offsets on {{ $labels.cluster }}.
