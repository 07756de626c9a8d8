---
argument_specs:
  main:
    short_description: (Internal) A client that probes every broker, one for each cluster
    description:
      - Runs on the first monitoring host. Every ten seconds, or less often in a large cluster, it writes a message through each broker, reads it back
        and commits.
      - Internal. Run the playbook C(kraftops.kafka.site).
    options:
      kafka_canary_enabled:
        description: Whether a canary on the first monitoring host writes through every broker, reads back and commits. Set it for all nodes
          of a cluster.
        type: bool
        default: false
