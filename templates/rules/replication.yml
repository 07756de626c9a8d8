---
# Whether partitions have all their replicas, and whether the disks work.
thresholds:
  isr_shrinks: {default: 5, unit: events in 15 minutes, says: how often replicas fall out of sync on one broker}
  replica_lag_messages: {default: 100000, unit: messages, says: lag of the slowest follower on a broker}
groups:
  - name: kafka_replication
    rules:
      - alert: KafkaUnderMinIsrPartitions
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-overview
        # The probe stands in for a leader whose metrics are missing, because nothing else would page.
        expr: >-
          sum by (cluster) (kafka_server_replicamanager_underminisrpartitioncount) > 0
          or max by (cluster) (kafka_partitions_unhealthy{state="under_min_isr"} unless on (cluster, instance) kafka:node:probe_outdated) > 0
          and on (cluster) kafka:node:over_limit
        for: 1m
        summary: "{{ $value }} partitions of {{ $labels.cluster }} reject writes"
        description: >-
          {{ $value }} partitions of {{ $labels.cluster }} have fewer in-sync replicas than min.insync.replicas. Producers with acks=all get
          errors.
      - alert: KafkaUnderReplicatedPartitions
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-overview
        expr: >-
          sum by (cluster) (kafka_server_replicamanager_underreplicatedpartitions) > 0
          unless on (cluster) sum by (cluster) (kafka_server_replicamanager_reassigningpartitions) > 0
        for: 10m
        summary: "{{ $value }} partitions of {{ $labels.cluster }} are under-replicated"
        description: >-
          {{ $value }} partitions of {{ $labels.cluster }} have had an out-of-sync replica for 10 minutes, and no partition is being moved.
      - alert: KafkaAtMinIsrPartitions
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: sum by (cluster) (kafka_server_replicamanager_atminisrpartitioncount) > 0
        for: 15m
        summary: "{{ $value }} partitions of {{ $labels.cluster }} have no replica to spare"
        description: >-
          {{ $value }} partitions of {{ $labels.cluster }} have exactly min.insync.replicas in-sync replicas. If one more drops out, they
          reject writes.
      - alert: KafkaUncleanLeaderElection
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-kraft
        expr: max by (cluster) (increase(kafka_controller_controllerstats_uncleanleaderelections_total[15m])) > 0
        keep_firing_for: 15m
        summary: "{{ $labels.cluster }} has lost messages"
        description: >-
          {{ $value | humanize }} partitions elected a leader that was not in sync. Messages that only the former leader had are lost.
      - alert: KafkaEligibleLeaderElection
        profile: full
        severity: warning
        since: "4.1"
        dashboard: kafka-kraft
        expr: max by (cluster) (increase(kafka_controller_controllerstats_electionfromeligibleleaderreplicas_total[15m])) > 0
        keep_firing_for: 15m
        summary: "{{ $labels.cluster }} elected leaders from its last safe replicas"
        description: >-
          {{ $value | humanize }} partitions with an empty ISR elected an eligible leader replica. No message was lost.
      - alert: KafkaIsrFlapping
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: sum by (cluster, instance) (increase(kafka_server_replicamanager_isrshrinks_total[15m])) > [[ isr_shrinks ]]
        for: 15m
        keep_firing_for: 15m
        summary: "Followers of {{ $labels.instance }} keep falling out of sync"
        description: >-
          The ISRs of partitions that {{ $labels.instance }} leads have shrunk {{ $value | humanize }} times within 15 minutes.
      - alert: KafkaFailedIsrUpdates
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: sum by (cluster, instance) (increase(kafka_server_replicamanager_failedisrupdates_total[10m])) > 0
        for: 10m
        summary: "{{ $labels.instance }} cannot update the ISR of its partitions"
        description: >-
          The controller rejected {{ $value | humanize }} ISR changes by {{ $labels.instance }} within 10 minutes.
      - alert: KafkaReplicaFetcherDead
        profile: full
        severity: critical
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka_server_replicafetchermanager_deadthreadcount + kafka_server_replicafetchermanager_failedpartitionscount > 0
        for: 5m
        summary: "{{ $labels.instance }} has stopped replicating partitions"
        description: >-
          {{ $value }} fetcher threads or partitions have failed on {{ $labels.instance }}. They do not recover on their own.
      - alert: KafkaReplicaLagHigh
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka_server_replicafetchermanager_maxlag > [[ replica_lag_messages ]]
        for: 15m
        summary: "A follower on {{ $labels.instance }} is far behind"
        description: >-
          The slowest follower on {{ $labels.instance }} is {{ $value | humanize }} messages behind.
      - alert: KafkaOfflineLogDir
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-hosts
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        for: 1m
        summary: "{{ $labels.instance }} has lost a log directory"
        description: >-
          {{ $value }} log directories of {{ $labels.instance }} are offline after an I/O error. Their replicas are unavailable until the
          disk is repaired.
      - alert: KafkaLogCleanerDead
        profile: full
        severity: critical
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka_log_logcleaner_deadthreadcount > 0
        for: 5m
        summary: "The log cleaner of {{ $labels.instance }} has died"
        description: >-
          {{ $value }} log cleaner threads of {{ $labels.instance }} are dead. Compacted topics, including __consumer_offsets, grow without
          limit.
      - alert: KafkaUncleanablePartitions
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: sum by (cluster, instance) (kafka_log_logcleanermanager_uncleanable_partitions_count) > 0
        for: 15m
        summary: "{{ $labels.instance }} cannot compact {{ $value }} partitions"
        description: >-
          {{ $value }} partitions on {{ $labels.instance }} are marked uncleanable and are no longer compacted.
      - alert: KafkaCorruptRecords
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: sum by (cluster, instance) (increase(kafka_server_brokertopicmetrics_invalidmessagecrcrecords_total[10m])) > 0
        keep_firing_for: 10m
        summary: "{{ $labels.instance }} received corrupt records"
        description: >-
          {{ $value | humanize }} records failed their checksum on {{ $labels.instance }} within 10 minutes.
      - alert: KafkaHangingTransactions
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        # The probe names the partition: transactions that end move its last stable offset, however they overlap. Without the probe, a broker
        # counts the partitions with a transaction that is five minutes older than transaction.max.timeout.ms.
        expr: >-
          count by (cluster, topic, partition)
          (kafka:topic_partition:last_stable == last_over_time(kafka:topic_partition:last_stable[5m] offset 15m))
          or sum by (cluster, instance) (kafka_server_replicamanager_partitionswithlatetransactionscount) > 0
          unless on (cluster) kafka:topic_partition:last_stable == last_over_time(kafka:topic_partition:last_stable[5m] offset 15m)
        for: 5m
        summary: "A hanging transaction blocks consumers of {{ or $labels.topic $labels.instance }}"
        description: >-
          {{ if $labels.topic }}A transaction in partition {{ $labels.partition }} of {{ $labels.topic }} has been open for more than 15
          minutes{{ else }}{{ $value }} partitions on {{ $labels.instance }} have a transaction that is older than its timeout{{ end }}. It
          blocks consumers with read_committed.
