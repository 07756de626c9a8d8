---
# For hosts of the group kafka_external, whose Kafka is only monitored (docs/monitor_existing_cluster.md). Each also needs kafka_cluster_name, kafka_node_id,
# and these two, which have no default:
#   kafka_external_roles: broker,controller
#   kafka_external_data_dirs: [/srv/kafka/data]

# Port and protocol of the brokers' listener that the lag exporter connects to.
kafka_external_port: 9092
kafka_external_protocol: PLAINTEXT
# How it logs in with SASL, together with kafka_external_password.
kafka_external_mechanism: SCRAM-SHA-512
kafka_external_user: ""
# PEM files on the control node, for TLS: the brokers' CA, and the exporter's own certificate with its key if the listener asks for one.
kafka_external_ca_file: ""
kafka_external_certificate_file: ""

# Kafka's own logs, whose events mtail counts, and a group that may read them. Without files, mtail is not installed.
kafka_external_log_files: []
kafka_external_log_group: ""
