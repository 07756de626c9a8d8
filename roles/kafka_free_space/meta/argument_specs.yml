---
argument_specs:
  main:
    short_description: (Internal) Leads a cluster out of full disks
    description:
      - Shortens the retention of topics, and starts the nodes on their reserve while a brake holds the producers back.
      - Internal. Run the playbook C(kraftops.kafka.free_space).
    options:
      kafka_free_space_share:
        description: The share of each data file system that must be free, beside its reserve, before applications may write again.
        type: float
        default: 0.1
      kafka_free_space_stall_timeout:
        description: Seconds without any space being freed after which the run stops waiting. Kafka deletes old segments every five minutes.
        type: int
        default: 900
