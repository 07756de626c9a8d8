---
argument_specs:
  main:
    short_description: Counts Kafka's log events
    description:
      - Installs mtail, which counts the events in Kafka's own logs by file, level and logger, and runs it with a separate unit.
      - For users.
    options:
      mtail_enabled:
        type: bool
        description: >-
          Count Kafka's log events with mtail, for the related alerts and dashboard. If false, our unit and its files are removed, but not
          the package.
        default: true
      mtail_port:
        type: int
        description: Port of the metrics.
        default: 3903
      mtail_bind_address:
        type: str
        description: Address that the metrics port is bound to.
        default: "0.0.0.0"
      mtail_poll_interval:
        type: str
        description: How often the logs are read. If a log is rolled twice in between, the events of the middle part are lost.
        default: "500ms"
      mtail_arguments:
        type: list
        elements: str
        description: Additional command line arguments, one per entry; spaces and quotes are passed literally.
        default: []
