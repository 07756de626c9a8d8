---
argument_specs:
  main:
    short_description: (Internal) Gates and silences around the restart of one node
    description:
      - A node restarts only if the cluster can spare it, and the next one only after it is back in every in-sync replica set.
      - Internal. Run the playbook C(kraftops.kafka.rolling_restart).
    options:
      kafka_roll_batch_size:
        description: 'How many brokers of a rack may restart together: a number, or V(rack) for no limit. Only brokers that share no partition do.'
        type: raw
        default: 1
      kafka_roll_stall_timeout:
        description: Seconds without progress after which a rolling restart stops waiting.
        type: int
        default: 300
      kafka_roll_silenced_alerts:
        type: list
        elements: str
        description:
          - Alerts about a node to silence during its turn, for at most O(kafka_roll_stall_timeout) seconds, plus C(kafka_reboot_timeout) for a
            reboot.
          - Alerts that a restart does not explain are refused, such as KafkaOfflinePartitions or KafkaNoActiveController.
        default: [KafkaNodeDown, KafkaNodeRestarted, KafkaBrokerNotRunning, KafkaJmxScrapeError]
      kafka_roll_strict:
        description: Refuse restarts while there is any problem in the cluster, not only for partitions and voters that the restart affects.
        type: bool
        default: false
      kafka_roll_unsafe_topics:
        description: 'Topics without a spare replica: warn reports them and continues, refuse stops.'
        type: str
        default: warn
        choices:
          - warn
          - refuse
      kafka_roll_canary:
        description: 'With kafka_canary_enabled, if clients cannot use a broker: stop ends the rolling restart, warn reports it and continues.'
        type: str
        default: stop
        choices:
          - stop
          - warn
