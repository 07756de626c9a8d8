---
argument_specs:
  main:
    short_description: (Internal) Reports and restores the balance of partitions over the brokers of a cluster
    description:
      - Reports and plans; moves only with O(kafka_balance_execute). See P(kraftops.kafka.kafka_partition_balance#module).
      - Internal. Run the playbook C(kraftops.kafka.balance).
    options:
      kafka_balance_execute:
        description: Execute the plan; true, or the name of the cluster. By default, it is only shown.
        type: raw
        default: false
      kafka_balance_cancel:
        description: Revert running moves, and remove all their throttles; true, or the name of the cluster.
        type: raw
        default: false
      kafka_balance_drain:
        description: Brokers to move all replicas off, by name; a list, or comma-separated text.
        type: raw
        default: []
      kafka_balance_exclude_brokers:
        description: Brokers to leave unchanged, by name.
        type: raw
        default: []
      kafka_balance_exclude_topics:
        description: Topics to leave unchanged; names, or patterns with `*`.
        type: raw
        default: []
      kafka_balance_tolerance:
        description: Maximum deviation of a broker from its fair share of replicas and bytes, in percent.
        type: float
        default: 10.0
      kafka_balance_traffic_seconds:
        description: For how many seconds to measure what each partition receives, to even out the traffic too. With 0, the plan ignores the traffic.
        type: int
        default: 20
      kafka_balance_throttle:
        description: Maximum bytes per second that each broker sends and receives for moves; a number, or text such as 50MB.
        type: raw
        default: 50MB
      kafka_balance_batch:
        description: Number of partitions to move at the same time.
        type: int
        default: 20
      kafka_balance_network:
        description: Stop moves if a broker uses more than this percentage of its network link.
        type: int
        default: 50
