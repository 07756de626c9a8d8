---
argument_specs:
  # Not main: Ansible would check it again with every role that depends on this one.
  variables:
    short_description: (Internal) Variables shared by several Kafka roles
    description:
      - Other roles depend on this one for the variables and tasks that they share.
      - Internal. Run the playbook C(kraftops.kafka.site).
    options:
      kafka_start_timeout:
        description: Maximum seconds for the start of a node.
        type: int
        default: 600
      kafka_start_stall_timeout:
        description: Seconds without progress after which the start of a node fails.
        type: int
        default: 120
      kafka_reboot_timeout:
        description: Maximum seconds for the reboot of a host by kraftops.kafka.reboot.
        type: int
        default: 900
      kafka_reboot_upgrade:
        description: Whether kraftops.kafka.reboot upgrades the system's packages before it reboots a host. For use on the command line (-e).
        type: bool
        default: false
      kafka_confirm_data_loss:
        description: Properties and topics that may be changed although that destroys data, and hosts that may start empty although they
          had the only copy of a partition; a list, or comma-separated text. With several clusters, properties and topics as cluster:name.
          For use on the command line (-e kafka_confirm_data_loss=log.retention.ms).
        type: raw
        default: []
      kafka_disk_reserve:
        description: Space that each of Kafka's file systems keeps for kraftops.kafka.free_space. A size, V(0) for none, or V(auto), which is
          1 % of the file system, at least 128 MiB and at most 4 GiB.
        type: raw
        default: auto
      kafka_disk_brake:
        description: The share of a data disk, such as V(0.95), from which on applications can hardly write; V(0) for no brake. Must be the
          same on all nodes of a cluster.
        type: float
        default: 0.0
      kafka_topics:
        description: Declared topics. Must be the same on all brokers of a cluster.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: The topic's name.
            type: str
            required: true
          partitions:
            description: Number of partitions, which is never reduced. New topics default to C(num.partitions).
            type: int
          replication_factor:
            description: Number of replicas. For existing topics, kraftops.kafka.balance changes it.
            type: int
          config:
            description: Configs by Kafka's own names; null removes one from the topic.
            type: dict
          state:
            description: Whether the topic should exist.
            type: str
            choices:
              - present
              - absent
      kafka_consumer_policies:
        description: What the alerts and the doctor should know about consumer groups (docs/alerting.md). The first entry that matches
          applies. Set it for the hosts of a cluster, or for the monitoring hosts to cover all clusters.
        type: list
        elements: dict
        default: []
        options:
          group:
            description: Regular expression for the whole name of a group; all groups if omitted.
            type: str
          topic:
            description: Regular expression for the whole name of a topic; all topics if omitted.
            type: str
          max_pause:
            description: How long the group may leave messages waiting, such as C(26h) for a nightly job.
            type: str
          severity:
            description: With C(warning) or C(info), the group never pages. With C(critical), it pages even if it looks abandoned.
            type: str
            choices:
              - critical
              - warning
              - info
          ignore:
            description: Whether the group has no alerts and no findings. It stays on the dashboards.
            type: bool
      kafka_report_file:
        description: File on the control node for the report as JSON, written at each turn and at the end; empty for none.
        type: str
        default: ''
