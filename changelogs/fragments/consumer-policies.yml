---
minor_changes:
  - "``kafka_consumer_policies`` tells the alerts and the doctor which groups run in batches, which matter less, and which to ignore."
  - The new alert KafkaConsumerBlockedByTransaction pages when an open transaction has blocked a group for 20 minutes.
  - The doctor names an open transaction before the group that waits for it, and finds a group that is stuck in one partition. It checks
    share groups from Kafka 4.2 on, and lists them as not checked before that.
  - The probe exports the lag of share groups, and the last stable offset of partitions with an open transaction.
  - Kafka hosts have the commands ``kafka-share-groups`` and ``kafka-streams-groups`` from Kafka 4.1 on.
  - By default, the lag exporter also leaves out the groups of Kafka's performance test and of the console share consumer.
bugfixes:
  - The doctor reported healthy groups as stalled after one minute. It now uses the thresholds and exclusions of the alerts, and reads when a
    group last moved. A group that read a few messages and left is only a risk.
  - An empty ``kafka_exporter_group_exclude`` or ``kafka_exporter_topic_exclude`` excluded everything. It now excludes nothing.
  - The doctor prints the path of a runbook in the installed collection, instead of a link to a repository that does not exist.
