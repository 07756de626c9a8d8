---
# What this collection guarantees and Kafka does not monitor. The metrics come from its own probes (docs/metrics.md). A cluster's metrics are
# missing for a minute or two when the broker that reports them fails; last_over_time with five minutes bridges that gap.
thresholds:
  probe_age_seconds: {default: 900, unit: seconds, says: age of the cluster probe's latest metrics}
groups:
  - name: kafka_invariants
    rules:
      - alert: KafkaRestartPending
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: max by (cluster, instance) (kafka_restart_pending) == 1
        for: 1h
        summary: "{{ $labels.instance }} needs a restart to load its changed files"
        description: >-
          {{ $value }} restart is pending on {{ $labels.instance }}: its files changed at least an hour ago, and its process has not loaded
          them.
      - alert: KafkaMixedVersions
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: count by (cluster) (count by (cluster, version) (last_over_time(kafka_node_info[5m]))) > 1
        for: 2h
        summary: "{{ $labels.cluster }} runs {{ $value }} versions of Kafka"
        description: >-
          {{ $labels.cluster }} has been running {{ $value }} versions of Kafka side by side for 2 hours.
      - alert: KafkaFeaturesNotFinalized
        profile: full
        severity: info
        since: "3.9"
        dashboard: kafka-kraft
        expr: >-
          max by (cluster, feature) (last_over_time(kafka_feature_supported_level[5m]))
          > max by (cluster, feature) (last_over_time(kafka_feature_finalized_level[5m]))
        for: 1d
        summary: "{{ $labels.feature }} of {{ $labels.cluster }} can be upgraded"
        description: >-
          All nodes of {{ $labels.cluster }} support level {{ $value }} of {{ $labels.feature }}; the cluster uses a lower one.
      - alert: KafkaPlacementViolated
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: max by (cluster) (last_over_time(kafka_placement_violated_partitions[5m])) > 0
        for: 30m
        summary: "{{ $value }} partitions of {{ $labels.cluster }} are spread over too few racks"
        description: >-
          {{ $value }} partitions of {{ $labels.cluster }} have replicas in fewer racks than possible. If one rack fails, they lose more
          than one replica.
      - alert: KafkaPartitionsAtRisk
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: max by (cluster) (last_over_time(kafka_partitions_at_risk{loss="broker"}[5m])) > 0
        for: 30m
        summary: "{{ $value }} partitions of {{ $labels.cluster }} cannot lose another broker"
        description: >-
          {{ $value }} partitions of {{ $labels.cluster }} will reject writes if one more broker fails.
      - alert: KafkaProbeStale
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        expr: >-
          time() - max by (cluster) (kafka_probe_last_success_timestamp_seconds{probe="cluster"}) > [[ probe_age_seconds ]]
          or (kafka:cluster:expected unless on (cluster) kafka_probe_last_success_timestamp_seconds{probe="cluster"}) * [[ probe_age_seconds ]]
          unless on (cluster) kafka:cluster:external
        for: 5m
        summary: "The probe of {{ $labels.cluster }} has stopped"
        description: >-
          The probe for placement and skew has not succeeded for at least {{ $value | humanizeDuration }}, or no node_exporter serves its metrics.
      - alert: KafkaNodeNotInInventory
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-kraft
        expr: >-
          max by (cluster, kind, node_id) (label_replace(last_over_time(kafka_cluster_member[5m]), "node_id", "$1", "member_id", "(.*)"))
          unless on (cluster, node_id) up{job="kafka"}
        for: 30m
        summary: "{{ $labels.cluster }} has a {{ $labels.kind }} that is not in the inventory"
        description: >-
          Node {{ $labels.node_id }} is a {{ $labels.kind }} of {{ $labels.cluster }}, but no host of the inventory has this id.
