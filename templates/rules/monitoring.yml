---
# Whether monitoring itself works. If it fails, no other alert reports it.
thresholds:
  internal_topics: {default: 3, unit: topics, says: internal Kafka topics that the lag exporter omits}
  lag_age_seconds: {default: 180, unit: seconds, says: age of the offsets that the lag exporter returns}
  lost_groups: {default: 3, unit: groups, says: groups that may disappear within an hour}
  scrape_limit_used: {default: 0.8, unit: ratio, says: share of its timeout or of prometheus_sample_limit that a scrape uses}
  scrape_seconds: {default: 5, unit: seconds, says: duration of one scrape}
  scrape_series: {default: 100000, unit: series, says: series of one target}
groups:
  - name: kafka_monitoring
    rules:
      # Always fires: if it stops arriving, no alert gets through. Send it to a dead man's switch.
      - alert: Watchdog
        profile: core
        severity: none
        since: "3.9"
        dashboard: kafka-monitoring
        expr: vector(1)
        summary: "Alerts are evaluated and sent"
        description: >-
          This alert always fires, with the value {{ $value }}. If it stops arriving, Prometheus or Alertmanager is down.
      - alert: KafkaExporterDown
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-monitoring
        expr: kafka:lag_exporter:expected unless on (cluster) (up{job="kafka_exporter"} == 1)
        for: 3m
        summary: "The consumer lag of {{ $labels.cluster }} is not monitored"
        description: >-
          {{ $labels.cluster }} should have {{ $value }} lag exporter, but none answers. Consumer alerts cannot fire.
      - alert: KafkaExporterBlind
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: >-
          (max by (cluster) (max_over_time(kafka_controller_kafkacontroller_globaltopiccount[15m]))
          - on (cluster) (kafka:canary:expected or 0 * kafka:cluster:expected) > [[ internal_topics ]]
          and on (cluster) up{job="kafka_exporter"} == 1) unless on (cluster) kafka:topic_partition:head
        for: 5m
        summary: "The lag exporter of {{ $labels.cluster }} returns no offsets"
        description: >-
          {{ $labels.cluster }} has {{ $value }} topics, but its lag exporter returns no offsets.
      # Also fires while the exporter is down. A deleted topic remains known for a minute after it is last seen.
      - alert: KafkaExporterMissesPartitions
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-consumers
        expr: kafka:cluster:partitions_unseen > 0
        for: 5m
        summary: "The lag of {{ $value }} partitions of {{ $labels.cluster }} is unknown"
        description: >-
          The lag exporter does not see {{ $value }} partitions of {{ $labels.cluster }}, so the lag of their topics is not shown. Most
          affected topics:
          {{ range $number, $topic := printf `topk(5, kafka:topic:partitions_unseen{cluster="%s"} > 0)` $labels.cluster | query }}
          {{- if $number }}, {{ end }}{{ $topic.Labels.topic }}{{ end }}.
      # klag-exporter polls Kafka in the background. If that fails, it serves its last values for three more rounds, then nothing, not even
      # their age. danielqsj's exporter queries Kafka at each scrape.
      - alert: KafkaExporterStale
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: >-
          time() - max by (cluster) (last_over_time(kafka_lag_exporter_last_update_timestamp_seconds[1d])) > [[ lag_age_seconds ]]
          and on (cluster) kafka_lag_exporter_up
        for: 2m
        summary: "The lag metrics of {{ $labels.cluster }} are outdated"
        description: >-
          The lag exporter of {{ $labels.cluster }} last read offsets {{ $value | humanizeDuration }} ago.
      - alert: KafkaExporterLostGroups
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        # The maximum over five minutes: when a broker fails, its groups are missing until another broker coordinates them.
        expr: >-
          max_over_time(kafka:cluster:groups[5m] offset 1h) - (max_over_time(kafka:cluster:groups[5m]) or kafka:cluster:expected * 0)
          > [[ lost_groups ]]
        for: 15m
        summary: "Consumer groups of {{ $labels.cluster }} have disappeared"
        description: >-
          {{ $value }} consumer groups of {{ $labels.cluster }} that existed an hour ago are missing. They have expired, or the exporter no
          longer sees them.
      - alert: KafkaExporterMissesBrokers
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: min by (cluster) (kafka_brokers) < on (cluster) kafka:brokers:up
        for: 10m
        summary: "The lag exporter of {{ $labels.cluster }} does not see all brokers"
        description: >-
          The lag exporter sees only {{ $value }} brokers of {{ $labels.cluster }}; more are up.
      - alert: KafkaNodeExporterDown
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: kafka:node:expected unless on (cluster, instance) (up{job="node"} == 1)
        for: 5m
        summary: "The host {{ $labels.instance }} is not monitored"
        description: >-
          node_exporter on {{ $labels.instance }} (id {{ $labels.node_id }}) does not answer, so alerts about that host's disks, network and
          memory cannot fire. Hosts of the cluster that still answer:
          {{ with printf `sum(up{job="node",cluster="%s"})` $labels.cluster | query }}{{ . | first | value }}{{ else }}0{{ end }}.
      - alert: KafkaJmxScrapeError
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: jmx_scrape_error > 0
        for: 10m
        summary: "Metrics of {{ $labels.instance }} are incomplete"
        description: >-
          The JMX exporter on {{ $labels.instance }} reports {{ $value }} error while reading Kafka's MBeans.
      - alert: KafkaJmxRulesRejected
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: increase(jmx_config_reload_failure_total[15m]) > 0
        keep_firing_for: 15m
        summary: "{{ $labels.instance }} rejects its new JMX exporter rules"
        description: >-
          The JMX exporter on {{ $labels.instance }} failed {{ $value | humanize }} times to load its rules and continues with the old ones.
      # Only the collection's jobs, whose limits are known. The median ignores single slow scrapes, and single quick ones. The scrapes of a
      # dead host time out too, so a target on another host must have shown that it runs.
      - record: kafka:scrape:limit_used:ratio
        labels: {limit: timeout}
        expr: >-
          quantile_over_time(0.5, scrape_duration_seconds{job="kafka_exporter"}[5m]) / [[ lag_scrape_timeout ]]
          or quantile_over_time(0.5, scrape_duration_seconds{job=~"kafka|node|mtail", cluster!=""}[5m]) / [[ scrape_timeout ]]
          and (max_over_time(up{job=~"kafka|node|mtail", cluster!=""}[5m]) == 1
          or up{job="kafka"} and on (cluster, instance) max_over_time(kafka:node:over_limit[5m]))
      - record: kafka:scrape:limit_used:ratio
        labels: {limit: samples}
        expr: max_over_time(scrape_samples_post_metric_relabeling{job=~"kafka|kafka_exporter|node|mtail", cluster!=""}[5m]) / [[ sample_limit ]]
      # klag-exporter reports the duration of successful polls only. It calls itself down after three failures in a row, which count as 100 %.
      - record: kafka:scrape:limit_used:ratio
        labels: {limit: poll}
        expr: >-
          1 - min_over_time(kafka_lag_exporter_up[5m]) > 0
          or quantile_over_time(0.5, kafka_lag_exporter_scrape_duration_seconds[5m]) / [[ poll_timeout ]]
      - record: kafka:scrape:near_limit
        expr: kafka:scrape:limit_used:ratio > [[ scrape_limit_used ]] and on (cluster) kafka:cluster:expected
      - alert: KafkaScrapeNearLimit
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: kafka:scrape:near_limit
        for: 10m
        summary: "Scrapes of {{ $labels.job }} on {{ $labels.instance }} are near or over their limit"
        description: >-
          {{ if eq $labels.limit "poll" }}The polls of klag-exporter for {{ $labels.cluster }} fail, or use
          {{- else }}Scrapes of {{ $labels.job }} on {{ $labels.instance }} use{{ end }} {{ $value | humanizePercentage }} of their
          {{ if eq $labels.limit "samples" }}sample{{ else }}time{{ end }} limit. Beyond the limit, their metrics are missing.
          {{ if eq $labels.limit "samples" }}Raise prometheus_sample_limit
          {{- else if eq $labels.job "kafka_exporter" }}Set kafka_exporter_implementation: builtin. If it is set, raise prometheus_scrape_timeout
          {{- else }}Raise prometheus_scrape_timeout and prometheus_scrape_interval{{ end }}
          {{- if eq $labels.job "kafka" }}, or set jmx_exporter_profile: large{{ end }}.
      - alert: KafkaScrapeSlow
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: scrape_duration_seconds > [[ scrape_seconds ]] unless ignoring (limit) kafka:scrape:near_limit{limit!="samples"}
        for: 15m
        summary: "{{ $labels.job }} on {{ $labels.instance }} answers slowly"
        description: >-
          A scrape of {{ $labels.job }} on {{ $labels.instance }} takes {{ $value | humanizeDuration }}.
      - alert: KafkaScrapeSeriesExplosion
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: scrape_samples_scraped > [[ scrape_series ]] unless ignoring (limit) kafka:scrape:near_limit{limit="samples"}
        for: 15m
        summary: "{{ $labels.job }} on {{ $labels.instance }} exposes too many series"
        description: >-
          {{ $labels.job }} on {{ $labels.instance }} exposes {{ $value | humanize }} series.
      - alert: PrometheusRuleFailures
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: sum by (instance, rule_group) (increase(prometheus_rule_evaluation_failures_total[5m])) > 0
        for: 5m
        keep_firing_for: 5m
        summary: "Prometheus on {{ $labels.instance }} fails to evaluate rules"
        description: >-
          {{ $value | humanize }} evaluations of {{ $labels.rule_group }} failed within 5 minutes: its alerts cannot fire.
      - alert: PrometheusConfigReloadFailed
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: prometheus_config_last_reload_successful == 0
        for: 10m
        summary: "Prometheus on {{ $labels.instance }} rejects its configuration"
        description: >-
          The last reload of Prometheus on {{ $labels.instance }} failed (status {{ $value }}). It continues with the old configuration.
      - alert: PrometheusNotificationsFailing
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: sum by (instance, alertmanager) (increase(prometheus_notifications_errors_total[5m])) > 0
        for: 10m
        summary: "Alerts are not reaching an Alertmanager"
        description: >-
          Prometheus on {{ $labels.instance }} failed to send {{ $value | humanize }} alerts within 5 minutes.
