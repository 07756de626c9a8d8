---
# Whether a canary on the first monitoring host writes through every broker, reads back and commits. Set it for all nodes of a cluster.
kafka_canary_enabled: false
