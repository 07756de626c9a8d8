---
argument_specs:
  main:
    short_description: Offsets and consumer lag
    description:
      - Runs one exporter of offsets for each cluster, on the first monitoring host.
      - For users.
    options:
      kafka_exporter_implementation:
        type: str
        description: >-
          The exporter for offsets, danielqsj (kafka_exporter, from its official releases), builtin (part of the collection, and made for
          large clusters) or klag-exporter (can be built from a package registry). Recording rules give all of them the same metric names.
        default: "danielqsj"
        choices: [danielqsj, builtin, klag-exporter]
      kafka_exporter_version:
        type: str
        description: Version of danielqsj/kafka_exporter.
        default: "1.9.0"
      kafka_exporter_klag_version:
        type: str
        description: Version of klag-exporter.
        default: "0.1.29"
      kafka_exporter_port:
        type: int
        description:
          - Port of a cluster's exporter on the first monitoring host.
          - If several clusters set no port, each keeps the port that its exporter already has, and a new cluster gets the first free port
            from this one upward. To choose a cluster's port, set this variable for the hosts of that cluster.
        default: 9308
      kafka_exporter_bind_address:
        type: str
        description: Address that the metrics ports are bound to.
        default: "0.0.0.0"
      kafka_exporter_topic_filter:
        type: str
        description: Topics to include, as an unanchored regular expression.
        default: ".*"
      kafka_exporter_topic_exclude:
        type: str
        description: Topics to exclude, with their lag, as an unanchored regular expression; empty for none.
        default: "^__"
      kafka_exporter_group_filter:
        type: str
        description: Consumer groups to include, as an unanchored regular expression.
        default: ".*"
      kafka_exporter_group_exclude:
        type: str
        description: Consumer groups to exclude from metrics, alerts and the doctor, as an unanchored regular expression; empty for none.
        default: "^(console-consumer-|console-share-consumer$|perf-consumer-)"
      kafka_exporter_show_all:
        type: bool
        description: >-
          Query every group for all partitions (danielqsj only). Disable it on large clusters, to query active groups only for the
          partitions that they own.
        default: true
      kafka_exporter_poll_interval:
        type: str
        description: How often builtin and klag-exporter query the cluster; danielqsj's exporter does so at each scrape.
        default: "15s"
      kafka_exporter_arguments:
        type: list
        elements: str
        description: Additional command line arguments, one per entry; spaces and quotes are passed literally. The builtin exporter ignores them.
        default: []
