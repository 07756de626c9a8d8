---
argument_specs:
  main:
    short_description: (Internal) Sets log levels on running nodes
    description:
      - Options for one run of kraftops.kafka.log_levels, usually set on the command line. Declare permanent levels in C(kafka_log_levels) and
        the related variables.
      - The options are checked together with the inventory.
      - Internal. Run the playbook C(kraftops.kafka.log_levels).
    options:
      kafka_log_level_override:
        description:
          - Temporary levels by logger, such as C({"kafka.server":"DEBUG"}), which end automatically after O(kafka_log_level_ttl).
          - An empty dict ends the active ones. A string is parsed as JSON.
        type: raw
      kafka_log_level_ttl:
        description: Duration of temporary levels, such as 30m or 2h.
        type: str
        default: 1h
      kafka_log_levels_max_ttl:
        description: Maximum duration of temporary levels.
        type: str
        default: 24h
      kafka_log_levels_apply:
        description: V(live) sets levels on the running nodes; V(restart) also does a rolling restart afterwards, but only if you pass it with -e.
        type: str
        default: live
        choices: [live, restart]
      kafka_log_levels_serial:
        description: How many nodes change together in each step; numbers or percentages of all nodes.
        type: raw
        default: [1, 25%, 100%]
      kafka_log_report_file:
        description: File on the control node for the report of kraftops.kafka.log_report as JSON.
        type: str
