---
KafkaUnderMinIsrPartitions:
  interval: 15s
  labels: {cluster: a}
  series: {'kafka_server_replicamanager_underminisrpartitioncount{cluster="a", instance="b1"}': $count}
  fires: [{count: 1}]
  quiet: [{count: 0}]
KafkaUnderReplicatedPartitions:
  labels: {cluster: a}
  series:
    kafka_server_replicamanager_underreplicatedpartitions{cluster="a", instance="b1"}: $count
    kafka_server_replicamanager_reassigningpartitions{cluster="a", instance="b2"}: $moving
  fires: [{count: 1, moving: 0}]
  quiet: [{count: 0, moving: 0}, {count: 1, moving: 1}]
KafkaAtMinIsrPartitions:
  labels: {cluster: a}
  series: {'kafka_server_replicamanager_atminisrpartitioncount{cluster="a", instance="b1"}': $count}
  fires: [{count: 1}]
  quiet: [{count: 0}]
KafkaUncleanLeaderElection:
  labels: {cluster: a}
  from: 5m
  series:
    kafka_controller_controllerstats_uncleanleaderelections_total{cluster="a", instance="c1"}: $count
    kafka_controller_controllerstats_uncleanleaderelections_total{cluster="a", instance="c2"}: 0
  fires: [{count: 0x4 1x20}]
  # One of long ago is no news.
  quiet: [{count: 1}]
KafkaEligibleLeaderElection:
  labels: {cluster: a}
  from: 5m
  series:
    kafka_controller_controllerstats_electionfromeligibleleaderreplicas_total{cluster="a", instance="c1"}: $count
  fires: [{count: 0x4 1x20}]
  quiet: [{count: 1}]
KafkaIsrFlapping:
  labels: {cluster: a, instance: b1}
  from: 12m
  settles: 15m
  series: {'kafka_server_replicamanager_isrshrinks_total{cluster="a", instance="b1"}': $count}
  # 15 minutes hold 15 steps.
  fires: [{count: 0+0.36}]
  quiet: [{count: 0+0.3}]
KafkaFailedIsrUpdates:
  labels: {cluster: a, instance: b1}
  from: 1m
  settles: 2m
  series: {'kafka_server_replicamanager_failedisrupdates_total{cluster="a", instance="b1"}': $count}
  fires: [{count: 0+0.01}]
  quiet: [{count: 3}]
KafkaReplicaFetcherDead:
  labels: {cluster: a, instance: b1}
  series:
    kafka_server_replicafetchermanager_deadthreadcount{cluster="a", instance="b1"}: $dead
    kafka_server_replicafetchermanager_failedpartitionscount{cluster="a", instance="b1"}: $failed
  fires: [{dead: 1, failed: 0}, {dead: 0, failed: 1}]
  quiet: [{dead: 0, failed: 0}]
KafkaReplicaLagHigh:
  labels: {cluster: a, instance: b1}
  series: {'kafka_server_replicafetchermanager_maxlag{cluster="a", instance="b1"}': $lag}
  fires: [{lag: 100001}]
  quiet: [{lag: 100000}]
KafkaOfflineLogDir:
  interval: 15s
  labels: {cluster: a, instance: b1}
  series: {'kafka_log_logmanager_offlinelogdirectorycount{cluster="a", instance="b1"}': $count}
  fires: [{count: 1}]
  quiet: [{count: 0}]
KafkaLogCleanerDead:
  labels: {cluster: a, instance: b1}
  series: {'kafka_log_logcleaner_deadthreadcount{cluster="a", instance="b1"}': $count}
  fires: [{count: 1}]
  quiet: [{count: 0}]
KafkaUncleanablePartitions:
  labels: {cluster: a, instance: b1}
  series:
    kafka_log_logcleanermanager_uncleanable_partitions_count{cluster="a", instance="b1", log_dir="/data"}: $count
  fires: [{count: 1}]
  quiet: [{count: 0}]
KafkaCorruptRecords:
  labels: {cluster: a, instance: b1}
  from: 5m
  series: {'kafka_server_brokertopicmetrics_invalidmessagecrcrecords_total{cluster="a", instance="b1"}': $count}
  fires: [{count: 0x4 1x20}]
  quiet: [{count: 1}]
KafkaHangingTransactions:
  # The probe sees a transaction in cluster a, whose broker then adds no alert of its own. Cluster b has no probe.
  labels: [{cluster: a, topic: t, partition: "0"}, {cluster: b, instance: n1}]
  from: 15m
  series:
    kafka_partition_last_stable_offset{cluster="a", instance="b1", topic="t", partition="0"}: $stable
    kafka_server_replicamanager_partitionswithlatetransactionscount{cluster="a", instance="b1"}: $count
    kafka_server_replicamanager_partitionswithlatetransactionscount{cluster="b", instance="n1"}: $count
  fires: [{stable: 100, count: 0x14 1x40}]
  # Transactions that overlap; one that is aborted after 16 minutes.
  quiet: [{stable: 100+1, count: 0}, {stable: 100x16 stale, count: 0}]
