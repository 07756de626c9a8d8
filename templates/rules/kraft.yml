---
# The metadata quorum: leader, latency, followers. Every controller reports the same values, so use max, never sum.
thresholds:
  metadata_lag_seconds: {default: 10, unit: seconds, says: age of the metadata that a node uses}
  controller_elections: {default: 3, unit: elections in 30 minutes, says: changes of the active controller}
  quorum_lag_records: {default: 1000, unit: records, says: how far a controller may lag behind the metadata log}
  metadata_commit_ms: {default: 500, unit: milliseconds, says: average time to commit to the metadata log}
  controller_queue_ms: {default: 1000, unit: milliseconds, says: "time that an event waits in the controller's queue (99th percentile)"}
  controller_idle: {default: 0.2, unit: ratio, says: fraction of time that the controller's single thread is idle}
  snapshot_age_hours: {default: 3, unit: hours, says: age of the last metadata snapshot; Kafka writes one per hour}
groups:
  - name: kafka_kraft
    rules:
      - alert: KafkaMetadataErrors
        profile: full
        severity: critical
        since: "3.9"
        dashboard: kafka-kraft
        expr: >-
          increase(kafka_controller_kafkacontroller_metadataerrorcount[15m]) > 0
          or increase(kafka_server_brokermetadatametrics_metadata_load_error_count[15m]) > 0
          or increase(kafka_server_brokermetadatametrics_metadata_apply_error_count[15m]) > 0
        keep_firing_for: 15m
        summary: "{{ $labels.instance }} failed to process metadata records"
        description: >-
          {{ $value | humanize }} metadata records failed on {{ $labels.instance }} within 15 minutes. Its view of the cluster may be
          incorrect.
      - alert: KafkaBrokerMetadataLag
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-kraft
        expr: kafka_server_brokermetadatametrics_last_applied_record_lag_ms / 1000 > [[ metadata_lag_seconds ]]
        for: 5m
        summary: "{{ $labels.instance }} uses outdated metadata"
        description: >-
          The metadata of broker {{ $labels.instance }} is {{ $value | humanizeDuration }} old.
      - alert: KafkaControllerMetadataLag
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-kraft
        expr: kafka_controller_kafkacontroller_lastappliedrecordlagms / 1000 > [[ metadata_lag_seconds ]]
        for: 5m
        summary: "Controller {{ $labels.instance }} lags behind"
        description: >-
          The metadata of controller {{ $labels.instance }} is {{ $value | humanizeDuration }} old. A failover to it would be slow.
      - alert: KafkaQuorumLeaderUnknown
        profile: full
        severity: critical
        since: "3.9"
        dashboard: kafka-kraft
        expr: kafka_server_raftmetrics_current_leader == -1
        for: 2m
        summary: "{{ $labels.instance }} does not know the quorum leader"
        description: >-
          {{ $labels.instance }} has not known the quorum leader for 2 minutes (it reports leader id {{ $value }}).
      - alert: KafkaQuorumLeaderDisagreement
        profile: full
        severity: critical
        since: "3.9"
        dashboard: kafka-kraft
        expr: count by (cluster) (count_values by (cluster) ("leader", kafka_server_raftmetrics_current_leader >= 0)) > 1
        for: 2m
        summary: "Nodes of {{ $labels.cluster }} report different quorum leaders"
        description: >-
          Nodes of {{ $labels.cluster }} report {{ $value }} different leaders of the metadata quorum. Some of them are cut off.
      - alert: KafkaControllerElections
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-kraft
        expr: max by (cluster) (increase(kafka_controller_kafkacontroller_newactivecontrollerscount[30m])) > [[ controller_elections ]]
        keep_firing_for: 15m
        summary: "The active controller of {{ $labels.cluster }} keeps changing"
        description: >-
          {{ $labels.cluster }} has elected a new active controller {{ $value | humanize }} times within 30 minutes.
      - alert: KafkaQuorumFollowerBehind
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-kraft
        expr: >-
          (max by (cluster) (kafka_server_raftmetrics_high_watermark{role=~"controller|combined"})
          - on (cluster) group_right () kafka_server_raftmetrics_log_end_offset{role=~"controller|combined"}) > [[ quorum_lag_records ]]
        for: 5m
        summary: "Controller {{ $labels.instance }} is behind the metadata log"
        description: >-
          {{ $labels.instance }} is {{ $value | humanize }} metadata records behind. It cannot become leader.
      - alert: KafkaMetadataCommitSlow
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-kraft
        expr: kafka_server_raftmetrics_commit_latency_avg > [[ metadata_commit_ms ]]
        for: 10m
        summary: "The metadata log of {{ $labels.cluster }} is slow"
        description: >-
          {{ $labels.instance }} takes {{ $value | humanize }} ms on average to commit to the metadata log.
      - alert: KafkaControllerQueueSlow
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-kraft
        expr: kafka_controller_controllereventmanager_eventqueuetimems{quantile="0.99"} > [[ controller_queue_ms ]]
        for: 10m
        summary: "Controller {{ $labels.instance }} is slow to process events"
        description: >-
          Events wait {{ $value | humanize }} ms (99th percentile) in the queue of controller {{ $labels.instance }}.
      - alert: KafkaControllerThreadBusy
        profile: full
        severity: warning
        since: "4.2"
        dashboard: kafka-kraft
        expr: kafka_controller_controllereventmanager_avgidleratio < [[ controller_idle ]]
        for: 15m
        summary: "The thread of controller {{ $labels.instance }} is busy"
        description: >-
          The single thread of controller {{ $labels.instance }} is idle only {{ $value | humanizePercentage }} of the time.
      - alert: KafkaMetadataSnapshotOld
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-kraft
        expr: >-
          kafka_server_snapshotemitter_latestsnapshotgeneratedagems / 3600000 > [[ snapshot_age_hours ]]
          and on (cluster, instance) (time() - process_start_time_seconds{job="kafka"}) / 3600 > [[ snapshot_age_hours ]]
        for: 30m
        summary: "{{ $labels.instance }} has stopped writing metadata snapshots"
        description: >-
          The last metadata snapshot of {{ $labels.instance }} is {{ $value | humanize }} hours old. Its metadata log keeps growing, and it will
          take longer to start.
      - alert: KafkaVoterChangeStuck
        profile: full
        severity: warning
        since: "4.0"
        dashboard: kafka-kraft
        expr: max by (cluster) (kafka_server_raftmetrics_uncommitted_voter_change) > 0
        for: 10m
        summary: "A voter change in {{ $labels.cluster }} is stuck"
        description: >-
          {{ $value }} change to the quorum's voters has been waiting for 10 minutes in {{ $labels.cluster }}.
      - alert: KafkaVoterCountUnexpected
        profile: core
        severity: warning
        since: "4.0"
        dashboard: kafka-kraft
        expr: max by (cluster) (kafka_server_raftmetrics_number_of_voters) != on (cluster) kafka:controllers:expected
        for: 15m
        summary: "{{ $labels.cluster }} has {{ $value }} quorum voters"
        description: >-
          The quorum of {{ $labels.cluster }} has {{ $value }} voters, which differs from the number of controllers in the inventory. With
          an even number or too few, it survives fewer failures.
      - alert: KafkaMetadataVersionMismatch
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-kraft
        expr: count by (cluster) (count_values by (cluster) ("level", kafka_server_metadataloader_currentmetadataversion)) > 1
        for: 30m
        summary: "Nodes of {{ $labels.cluster }} have different metadata versions"
        description: >-
          {{ $labels.cluster }} uses {{ $value }} different metadata versions: at least one node does not follow the metadata log.
