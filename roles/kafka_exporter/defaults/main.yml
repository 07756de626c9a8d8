---
# The exporter for offsets: danielqsj (kafka_exporter, from its official releases), builtin (part of the collection, and made for
# large clusters) or klag-exporter (can be built from a package registry). Recording rules give all of them the same metric names.
kafka_exporter_implementation: danielqsj
# Version of danielqsj/kafka_exporter.
kafka_exporter_version: "1.9.0"
# Version of klag-exporter.
kafka_exporter_klag_version: "0.1.29"
# Port of a cluster's exporter on the first monitoring host. If several clusters set no port, each keeps the port that its exporter
# already has, and a new cluster gets the first free port from this one upward. To choose a cluster's port, set it for that cluster's hosts.
kafka_exporter_port: 9308
# Address that the metrics ports are bound to.
kafka_exporter_bind_address: 0.0.0.0
# Topics to include, and topics among them to exclude, with their lag. Unanchored regular expressions; an empty exclusion excludes nothing.
kafka_exporter_topic_filter: ".*"
kafka_exporter_topic_exclude: "^__"
# Consumer groups to include, and groups among them to exclude, in the same form. The doctor ignores what the exporter leaves out.
kafka_exporter_group_filter: ".*"
kafka_exporter_group_exclude: "^(console-consumer-|console-share-consumer$|perf-consumer-)"
# Query every group for all partitions (danielqsj only). Disable it on large clusters, to query active groups only for the partitions that
# they own.
kafka_exporter_show_all: true
# How often builtin and klag-exporter query the cluster; danielqsj's exporter does so at each scrape.
kafka_exporter_poll_interval: 15s
# Additional command line arguments, one per entry; spaces and quotes are passed literally.
kafka_exporter_arguments: []
