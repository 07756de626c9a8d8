---
# The share of each data file system that must be free, beside its reserve, before applications may write again.
kafka_free_space_share: 0.1

# Seconds without any space being freed after which the run stops waiting. Kafka deletes old segments every five minutes.
kafka_free_space_stall_timeout: 900
