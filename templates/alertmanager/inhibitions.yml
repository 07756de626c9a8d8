---
# Alerts that only follow from another alert are not sent. `equal`: the labels that both must share.

# A process or host that is down serves no metrics, and its partitions lack a replica. The host's other alerts are still sent: a full disk may
# be the reason why Kafka is down.
- source: KafkaNodeDown
  equal: [cluster, instance]
  hides: [KafkaNodeRestarted, KafkaBrokerNotRunning, KafkaJmxScrapeError, KafkaScrapeSlow, KafkaNodeExporterDown, KafkaLogCounterDown]
- source: KafkaNodeDown
  equal: [cluster]
  hides: [KafkaFencedBrokers, KafkaUnderReplicatedPartitions, KafkaPreferredLeaderImbalance, KafkaLeaderSkew, KafkaExporterMissesBrokers]
- source: KafkaNodeDown
  equal: [cluster, instance]
  hides: [KafkaNodeMetricsMissing]
# A lag exporter waits for a silent broker, and no setting helps with that.
- source: KafkaNodeDown
  equal: [cluster]
  hides: [KafkaScrapeNearLimit]
# It names the same settings. The node's id keeps it from hiding a lag exporter on the same host.
- source: KafkaNodeMetricsMissing
  equal: [cluster, instance, node_id]
  hides: [KafkaScrapeNearLimit]

# Without a quorum leader no metadata is committed, so every metadata age grows.
- source: KafkaNoActiveController
  equal: [cluster]
  hides:
    - KafkaQuorumLeaderUnknown
    - KafkaQuorumLeaderDisagreement
    - KafkaQuorumFollowerBehind
    - KafkaControllerMetadataLag
    - KafkaBrokerMetadataLag
    - KafkaBrokerHeartbeatLate
    - KafkaBrokerHeartbeatTimeouts
    - KafkaFencedBrokers
    - KafkaMetadataCommitSlow
    - KafkaControllerQueueSlow
    - KafkaMetadataSnapshotOld
    - KafkaVoterChangeStuck

# A worse state of the same partitions.
- source: KafkaOfflinePartitions
  equal: [cluster]
  hides: [KafkaUnderReplicatedPartitions, KafkaAtMinIsrPartitions, KafkaExporterMissesPartitions]
- source: KafkaUnderMinIsrPartitions
  equal: [cluster]
  hides: [KafkaUnderReplicatedPartitions, KafkaAtMinIsrPartitions, KafkaFailedProduceRequests]

# The same failures, without the topic or the reason.
- source: KafkaTopicWritesRejected
  equal: [cluster]
  hides: [KafkaFailedProduceRequests]
- source: KafkaTopicWritesRejected
  equal: [cluster, request]
  hides: [KafkaRequestErrors]

# The lag of a stalled group grows. Policies lower all alerts of a group in a topic alike, so this one never hides a more severe one there.
- source: KafkaConsumerStalled
  equal: [cluster, consumergroup, topic]
  hides: [KafkaConsumerLagHigh, KafkaConsumerLagGrowing, KafkaConsumerBehind15m, KafkaConsumerPartitionStuck]
- source: KafkaConsumerStalled
  equal: [cluster, consumergroup]
  hides: [KafkaConsumerGroupEmpty]
- source: KafkaExporterDown
  equal: [cluster]
  hides: [KafkaExporterBlind, KafkaExporterLostGroups, KafkaExporterMissesBrokers, KafkaExporterMissesPartitions, KafkaExporterStale]

# The same problem at a higher severity.
- source: KafkaRequestHandlersExhausted
  equal: [cluster, instance]
  hides: [KafkaRequestHandlersSaturated]
- source: KafkaHostNetworkSaturated
  equal: [cluster, instance, device]
  hides: [KafkaHostNetworkAboveHalf]
- source: KafkaLogDirSpaceCritical
  equal: [cluster, instance, mountpoint]
  hides: [KafkaLogDirSpaceLow, KafkaLogDirFillsIn24h]
# Logs and data may share a filesystem. If they do not, the logs can wait until the data has space.
- source: KafkaLogDirSpaceCritical
  equal: [cluster, instance]
  hides: [KafkaLogFilesystemFull, KafkaLogFilesystemFilling, KafkaLogFilesystemTooSmall]
- source: KafkaLogFilesystemFull
  equal: [cluster, instance]
  hides: [KafkaLogFilesystemFilling, KafkaLogFilesystemTooSmall]
- source: KafkaCertificateExpiresVerySoon
  equal: [cluster, instance]
  hides: [KafkaCertificateExpiresSoon]

# The canary names the broker and the stage; its burn rates would say the same without them.
- source: KafkaCanaryFailing
  equal: [cluster]
  hides: [KafkaCanaryErrorBudgetFastBurn, KafkaCanaryErrorBudgetSlowBurn]
- source: KafkaCanaryErrorBudgetFastBurn
  equal: [cluster]
  hides: [KafkaCanaryErrorBudgetSlowBurn]
