---
argument_specs:
  main:
    short_description: (Internal) Collects Kafka's own logs of all nodes
    description:
      - Fetches the events of a time range into one file on the control node, sorted by time, and shows the errors in groups.
      - Internal. Run the playbook C(kraftops.kafka.logs).
    options:
      kafka_logs_minutes:
        description: Length of the time range in minutes, counted back from kafka_logs_until, or from now.
        type: int
        default: 15
      kafka_logs_since:
        description: 'Beginning of the range, with a UTC offset: 2026-11-27T17:28:42Z or 2026-11-27T19:28+02:00. Empty: by minutes.'
        type: str
        default: ''
      kafka_logs_until:
        description: End of the range, in the same format; empty for up to the newest event.
        type: str
        default: ''
      kafka_logs_max_bytes:
        description: Maximum bytes of text per host. If there is more, the newest events are fetched, and the run reports their start.
        type: int
        default: 10000000
      kafka_logs_file:
        description: Output file on the control node; empty for kafka-logs-<time>.log in the current folder.
        type: str
        default: ''
