---
bugfixes:
  - Messages in and messages consumed are no longer up to 10 % off with danielqsj's kafka_exporter. The rates divide by the time between its
    scrapes, and skip scrapes that waited for a silent broker.
  - Consumer alerts are quiet for healthy applications, such as Kafka Streams with repartition topics, transactions that leave markers or
    aborted records, rare commits, and topics with a short retention. A group that looks abandoned only raises warnings.
  - A group that waits for an open transaction is no longer reported as stalled. KafkaHangingTransactions names the partition after 20 minutes.
  - The time scale no longer changes text that looks like a duration inside a string of a rule, such as prometheus_watched_topics.
minor_changes:
  - The threshold lag_ignored is 10 instead of 1, and applies to each partition in every lag alert.
  - Consumer alerts follow kafka_consumer_policies, and cover share groups from Kafka 4.2 on.
  - The new alert KafkaConsumerBeyondEnd reports a committed offset above the end of a partition.
  - KafkaHangingTransactions, KafkaConsumerPartitionStuck and KafkaClientsThrottled are in the profile core. KafkaClientsThrottled names
    the user or client.
  - Each alert carries the first step of its runbook in the annotation first_step.
