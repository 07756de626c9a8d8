---
# Whether the load is spread evenly. Small numbers are never even, so skew matters only above a minimum average.
thresholds:
  leader_imbalance: {default: 0.1, unit: ratio, says: share of partitions not led by their preferred replica}
  skew: {default: 0.3, unit: ratio, says: how far a broker's leaders or replicas may deviate from the average}
  skew_least: {default: 20, unit: partitions, says: average per broker below which skew is ignored}
  topic_skew: {default: 0.5, unit: times, says: "how far one broker may exceed its even share of a topic's leaders, as a multiple of that share"}
  traffic_skew: {default: 1.5, unit: times, says: "traffic of the busiest broker, as a multiple of the average"}
  traffic_skew_least: {default: 1000000, unit: bytes per second, says: average per broker below which traffic skew is ignored}
  partitions_per_broker: {default: 4000, unit: partitions, says: replicas on one broker}
groups:
  - name: kafka_balance
    interval: "[[ slow_interval ]]"
    rules:
      - record: kafka:broker:leader_skew:ratio
        expr: >-
          sum by (cluster, instance, node_id) (kafka_server_replicamanager_leadercount)
          / on (cluster) group_left () (avg by (cluster) (kafka_server_replicamanager_leadercount) > 0) - 1
      - record: kafka:broker:replica_skew:ratio
        expr: >-
          sum by (cluster, instance, node_id) (kafka_server_replicamanager_partitioncount)
          / on (cluster) group_left () (avg by (cluster) (kafka_server_replicamanager_partitioncount) > 0) - 1
      - record: kafka:broker:bytes_in:rate30m
        expr: sum by (cluster, instance, node_id) (rate(kafka_server_brokertopicmetrics_bytesin_total{topic=""}[30m]))
      # Only where the JMX rules export sizes (jmx_exporter_profile: small).
      - record: kafka:broker:log_bytes
        expr: sum by (cluster, instance, node_id) (kafka_log_log_size)
      # Includes all replicas, so it exists only while every broker reports.
      - record: kafka:topic:log_bytes
        expr: sum by (cluster, topic) (kafka_log_log_size) and on (cluster) kafka:brokers:up == kafka:brokers:expected

      - alert: KafkaPreferredLeaderImbalance
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: >-
          max by (cluster) (kafka_controller_kafkacontroller_preferredreplicaimbalancecount)
          / (max by (cluster) (kafka_controller_kafkacontroller_globalpartitioncount) > 0) > [[ leader_imbalance ]]
        for: 30m
        summary: "Many partitions of {{ $labels.cluster }} are not led by their preferred replica"
        description: >-
          {{ $value | humanizePercentage }} of the partitions of {{ $labels.cluster }} are not led by their preferred replica.
      - alert: KafkaLeaderSkew
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: >-
          abs(kafka:broker:leader_skew:ratio) > [[ skew ]]
          and on (cluster) avg by (cluster) (kafka_server_replicamanager_leadercount) > [[ skew_least ]]
        for: 1h
        summary: "{{ $labels.instance }} leads too many or too few partitions"
        description: >-
          The number of leaders on {{ $labels.instance }} differs from the average of {{ $labels.cluster }} by
          {{ $value | humanizePercentage }}.
      # Leaders can be balanced in total but not within a topic. From the probe, which knows each topic (docs/metrics.md).
      - alert: KafkaTopicLeaderSkew
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: max by (cluster, topic) (last_over_time(kafka_topic_leader_skew_ratio[5m])) > [[ topic_skew ]]
        for: 2h
        summary: "A few brokers lead most partitions of {{ $labels.topic }}"
        description: >-
          One broker exceeds its even share of leaders of {{ $labels.topic }} by {{ $value | humanizePercentage }}.
      - alert: KafkaReplicaSkew
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: >-
          abs(kafka:broker:replica_skew:ratio) > [[ skew ]]
          and on (cluster) avg by (cluster) (kafka_server_replicamanager_partitioncount) > [[ skew_least ]]
        for: 2h
        summary: "{{ $labels.instance }} holds too many or too few replicas"
        description: >-
          The number of replicas on {{ $labels.instance }} differs from the average of {{ $labels.cluster }} by
          {{ $value | humanizePercentage }}.
      - alert: KafkaTrafficSkew
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: >-
          max by (cluster) (kafka:broker:bytes_in:rate30m)
          / (avg by (cluster) (kafka:broker:bytes_in:rate30m) > [[ traffic_skew_least ]]) > [[ traffic_skew ]]
        for: 2h
        summary: "One broker of {{ $labels.cluster }} receives far more traffic than the others"
        description: >-
          The busiest broker of {{ $labels.cluster }} receives {{ $value | humanize }} times the average traffic.
      - alert: KafkaTooManyPartitionsPerBroker
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: kafka_server_replicamanager_partitioncount > [[ partitions_per_broker ]]
        for: 1h
        summary: "{{ $labels.instance }} holds too many replicas"
        description: >-
          {{ $labels.instance }} holds {{ $value }} replicas, which slows down failovers and restarts.
      - alert: KafkaReassignmentStuck
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: >-
          sum by (cluster) (kafka_server_replicamanager_reassigningpartitions) > 0
          unless on (cluster) sum by (cluster) (rate(kafka_server_brokertopicmetrics_reassignmentbytesin_total[5m])) > 0
        for: 30m
        summary: "Partition moves in {{ $labels.cluster }} are stuck"
        description: >-
          {{ $value }} partitions of {{ $labels.cluster }} are being moved, but no data has been copied for 30 minutes.
      # Set before each batch of a rebalance and removed after it; a killed run leaves them behind. From the probe (docs/metrics.md).
      - alert: KafkaThrottleLeftOver
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: >-
          max by (cluster) (last_over_time(kafka_throttled_topics[5m]) + last_over_time(kafka_throttled_brokers[5m])) > 0
          unless on (cluster) sum by (cluster) (kafka_server_replicamanager_reassigningpartitions) > 0
        for: 15m
        summary: "Replication throttles were left in place in {{ $labels.cluster }}"
        description: >-
          {{ $value }} topics and brokers of {{ $labels.cluster }} have replication throttles, but no partition has been moved for 15
          minutes.
