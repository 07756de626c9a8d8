---
# Maximum seconds for the start of a node, in total and without progress.
kafka_start_timeout: 600
kafka_start_stall_timeout: 120

# Maximum seconds for the reboot of a host by kraftops.kafka.reboot, and whether it upgrades the system's packages before (-e kafka_reboot_upgrade=true).
kafka_reboot_timeout: 900
kafka_reboot_upgrade: false

# Properties and topics that may be changed although that destroys data (-e kafka_confirm_data_loss=log.retention.ms).
kafka_confirm_data_loss: []

# Space that each of Kafka's file systems keeps for kraftops.kafka.free_space: a size, 0, or auto, which is 1 %, from 128 MiB to 4 GiB.
kafka_disk_reserve: auto

# The share of a data disk, such as 0.95, from which on applications can hardly write; 0 for no brake. Must be the same on all nodes.
kafka_disk_brake: 0.0

# Declared topics: {name, partitions, replication_factor, config, state}. Must be the same on all brokers of a cluster.
kafka_topics: []

# What the alerts and the doctor should know about consumer groups: {group, topic, max_pause, severity, ignore}. The first match applies.
kafka_consumer_policies: []

# File on the control node for the report as JSON, written at each turn and at the end; empty for none.
kafka_report_file: ""
