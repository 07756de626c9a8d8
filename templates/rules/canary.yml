---
# The service that clients get: the canary's probes, compared with an objective. None of these fires without kafka_canary_enabled.
#
# A burn rate of 1 spends the error budget in exactly 30 days. 14.4 for an hour spends 2 % of it, and 6 for six hours 5 %. The short window
# ends an alert soon after its cause.
thresholds:
  canary_failures: {default: 0.001, unit: ratio, says: share of the canary's probes that may fail; 0.001 is an objective of 99.9 %}
  canary_latency_ms: {default: 500, unit: milliseconds, says: round-trip time of a message above which a probe counts as slow}
  canary_slow: {default: 0.01, unit: ratio, says: share of the canary's probes that may be slow}
  canary_age_seconds: {default: 300, unit: seconds, says: age of the canary's latest round}
groups:
  - name: kafka_canary
    rules:
      # The canary's series have the monitoring host's labels. These records have the broker's labels, which silences and routes match.
      - record: kafka:canary:probes:total
        expr: >-
          max by (cluster, instance) (label_replace(label_replace(kafka_canary_probes_total,
          "cluster", "$1", "kafka_cluster", "(.*)"), "instance", "$1", "broker", "(.*)"))
      - record: kafka:canary:failures:total
        expr: >-
          max by (cluster, instance, stage) (label_replace(label_replace(kafka_canary_failures_total,
          "cluster", "$1", "kafka_cluster", "(.*)"), "instance", "$1", "broker", "(.*)"))
      - record: kafka:canary:probed
        expr: >-
          max by (cluster, instance) (label_replace(label_replace(kafka_canary_probed,
          "cluster", "$1", "kafka_cluster", "(.*)"), "instance", "$1", "broker", "(.*)"))
      - record: kafka:canary:failed
        expr: >-
          max by (cluster, instance, stage) (label_replace(label_replace(kafka_canary_failed,
          "cluster", "$1", "kafka_cluster", "(.*)"), "instance", "$1", "broker", "(.*)"))
      - record: kafka:canary:round_trip:seconds
        expr: >-
          max by (cluster, instance) (label_replace(label_replace(kafka_canary_round_trip_seconds,
          "cluster", "$1", "kafka_cluster", "(.*)"), "instance", "$1", "broker", "(.*)"))
      - record: kafka:canary:age:seconds
        expr: >-
          min by (cluster) (label_replace(time() - kafka_canary_last_round_timestamp_seconds, "cluster", "$1", "kafka_cluster", "(.*)"))
      # 0 ok, 1 not probed, 2 failed. An outdated round gives no state.
      - record: kafka:canary:state
        expr: >-
          (2 * max by (cluster, instance) (kafka:canary:failed) or 1 - kafka:canary:probed)
          and on (cluster) kafka:canary:age:seconds < [[ canary_age_seconds ]]
      - record: kafka:canary:slow:ratio
        expr: avg by (cluster) (kafka:canary:round_trip:seconds * 1000 > bool [[ canary_latency_ms ]])
      - record: kafka:canary:failures_allowed:ratio
        expr: kafka:canary:expected * [[ canary_failures ]]
      - record: kafka:canary:slow_allowed:ratio
        expr: kafka:canary:expected * [[ canary_slow ]]
      - record: kafka:canary:latency_objective:seconds
        expr: kafka:canary:expected * [[ canary_latency_ms ]] / 1000
      - record: kafka:canary:failures:ratio5m
        expr: sum by (cluster) (rate(kafka:canary:failures:total[5m])) / sum by (cluster) (rate(kafka:canary:probes:total[5m]))
      - record: kafka:canary:failures:ratio30m
        expr: sum by (cluster) (rate(kafka:canary:failures:total[30m])) / sum by (cluster) (rate(kafka:canary:probes:total[30m]))
      # The long windows divide by what they hold when they are full. Otherwise, the first failure of a new canary would be a large share.
      - record: kafka:canary:failures:ratio1h
        expr: >-
          sum by (cluster) (rate(kafka:canary:failures:total[1h]))
          / (sum by (cluster) (rate(kafka:canary:probes:total[1h])) > sum by (cluster) (rate(kafka:canary:probes:total[5m]))
          or sum by (cluster) (rate(kafka:canary:probes:total[5m])))
      - record: kafka:canary:failures:ratio6h
        expr: >-
          sum by (cluster) (rate(kafka:canary:failures:total[6h]))
          / (sum by (cluster) (rate(kafka:canary:probes:total[6h])) > sum by (cluster) (rate(kafka:canary:probes:total[5m]))
          or sum by (cluster) (rate(kafka:canary:probes:total[5m])))

      # A broker that crashes fails until its leaders have moved, which takes up to 15 seconds.
      - alert: KafkaCanaryFailing
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-overview
        expr: kafka:canary:failed > 0
        for: 45s
        summary: "Clients cannot use {{ $labels.instance }}: the {{ $labels.stage }} stage fails"
        description: >-
          The canary of {{ $labels.cluster }} cannot use {{ $value }} broker, {{ $labels.instance }}. Its probe fails at the {{ $labels.stage }}
          stage.
      - alert: KafkaCanaryErrorBudgetFastBurn
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-overview
        expr: kafka:canary:failures:ratio1h > 14.4 * [[ canary_failures ]] and kafka:canary:failures:ratio5m > 14.4 * [[ canary_failures ]]
        for: 2m
        summary: "Client requests to {{ $labels.cluster }} fail frequently"
        description: >-
          {{ $value | humanizePercentage }} of the canary's probes of {{ $labels.cluster }} failed within an hour; the objective allows
          [[ percent canary_failures ]].
      - alert: KafkaCanaryErrorBudgetSlowBurn
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-overview
        expr: kafka:canary:failures:ratio6h > 6 * [[ canary_failures ]] and kafka:canary:failures:ratio30m > 6 * [[ canary_failures ]]
        for: 15m
        summary: "Client requests to {{ $labels.cluster }} fail intermittently"
        description: >-
          {{ $value | humanizePercentage }} of the canary's probes of {{ $labels.cluster }} failed within six hours; the objective allows
          [[ percent canary_failures ]].
      - alert: KafkaCanaryLatencyBudgetBurn
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-overview
        expr: >-
          avg_over_time(kafka:canary:slow:ratio[1h]) > 14.4 * [[ canary_slow ]]
          and avg_over_time(kafka:canary:slow:ratio[5m]) > 14.4 * [[ canary_slow ]]
        for: 5m
        summary: "Client requests to {{ $labels.cluster }} are slow"
        description: >-
          {{ $value | humanizePercentage }} of the canary's probes of {{ $labels.cluster }} took more than [[ canary_latency_ms ]] ms within an
          hour; the objective allows [[ percent canary_slow ]].
      # KafkaNodeDown reports a broker that is down.
      - alert: KafkaCanaryBrokerNotProbed
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-overview
        expr: 1 - kafka:canary:probed > 0 and on (cluster, instance) up{job="kafka"} == 1
        for: 30m
        summary: "The canary does not probe {{ $labels.instance }}"
        description: >-
          The canary of {{ $labels.cluster }} cannot test {{ $value }} broker, {{ $labels.instance }}, because it leads no partition of the
          canary's topic.
      - alert: KafkaCanaryStale
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-overview
        expr: kafka:canary:expected unless on (cluster) kafka:canary:age:seconds < [[ canary_age_seconds ]]
        for: 5m
        summary: "The canary of {{ $labels.cluster }} has stopped reporting"
        description: >-
          {{ $value }} canary should be probing {{ $labels.cluster }}, but it has not finished a round for [[ canary_age_seconds ]] s. The other
          canary alerts cannot fire.
