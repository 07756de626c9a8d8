---
# Execute the plan (-e kafka_balance_execute=true). By default, it is only shown.
kafka_balance_execute: false

# Revert running moves, and remove all their throttles (-e kafka_balance_cancel=true).
kafka_balance_cancel: false

# Brokers to move all replicas off (-e kafka_balance_drain=broker-3), including those that are permanently lost.
kafka_balance_drain: []

# Brokers and topics to leave unchanged; topics are names, or patterns with *.
kafka_balance_exclude_brokers: []
kafka_balance_exclude_topics: []

# Maximum deviation of a broker from its fair share of replicas and bytes, in percent.
kafka_balance_tolerance: 10.0

# For how many seconds to measure what each partition receives, to even out the traffic too. With 0, the plan ignores the traffic.
kafka_balance_traffic_seconds: 20

# Maximum bytes per second that each broker sends and receives for moves.
kafka_balance_throttle: 50MB

# Number of partitions to move at the same time.
kafka_balance_batch: 20

# Stop moves if a broker uses more than this percentage of its network link.
kafka_balance_network: 50
