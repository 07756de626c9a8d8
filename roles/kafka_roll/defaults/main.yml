---
# How many brokers of a rack may restart together: a number, or rack for no limit. Only brokers that share no partition do.
kafka_roll_batch_size: 1

# Seconds without progress after which a rolling restart stops waiting.
kafka_roll_stall_timeout: 300

# Alerts about a node to silence during its turn, for at most kafka_roll_stall_timeout. Alerts that a restart does not explain are refused.
kafka_roll_silenced_alerts: [KafkaNodeDown, KafkaNodeRestarted, KafkaBrokerNotRunning, KafkaJmxScrapeError]

# Refuse restarts while there is any problem in the cluster, not only for partitions and voters that the restart affects.
kafka_roll_strict: false

# Topics without a spare replica: warn reports them and continues, refuse stops.
kafka_roll_unsafe_topics: warn

# With kafka_canary_enabled, if clients cannot use a broker: stop ends the rolling restart, warn reports it and continues.
kafka_roll_canary: stop
