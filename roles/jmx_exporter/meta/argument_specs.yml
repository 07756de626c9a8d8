---
argument_specs:
  main:
    short_description: Metrics of the Kafka processes
    description:
      - Installs the JMX exporter's Java agent and manages its allowlist rules, verified on the running agent.
      - For users.
    options:
      jmx_exporter_version:
        type: str
        description: Version of the Java agent.
        default: "1.6.0"
      jmx_exporter_port:
        type: int
        description: Port on which each Kafka process serves its metrics.
        default: 9404
      jmx_exporter_bind_address:
        type: str
        description: Address that the metrics port is bound to.
        default: "0.0.0.0"
      jmx_exporter_profile:
        type: str
        choices: [small, large]
        description:
          - V(small) exports the size of every partition.
          - V(large), for brokers with thousands of partitions, exports no partition metrics. It also sets C(metrics.jmx.exclude), so that
            Kafka creates no beans for partitions; this needs a rolling restart.
        default: small
      jmx_exporter_content_dir:
        type: str
        description: Folder on the control node with kafka.yml.j2; empty for the collection's own.
        default: ""
