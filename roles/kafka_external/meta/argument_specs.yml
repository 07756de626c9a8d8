---
argument_specs:
  main:
    short_description: (Internal) A Kafka of your own, which is only monitored
    description:
      - Compares the hosts of the group C(kafka_external) with the inventory before they get exporters. Changes nothing.
      - Internal. Run the playbook C(kraftops.kafka.monitoring).
    options:
      kafka_external_roles:
        description: The node's C(process.roles), such as V(broker,controller). Each host of the group needs it.
        type: raw
      kafka_external_data_dirs:
        description: The node's C(log.dirs) and C(metadata.log.dir), whose disks are watched. Each host of the group needs it.
        type: list
        elements: str
      kafka_external_port:
        description: Port of the broker's listener that the lag exporter connects to.
        type: int
        default: 9092
      kafka_external_protocol:
        description: Security protocol of that listener.
        type: str
        choices: [PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL]
        default: PLAINTEXT
      kafka_external_mechanism:
        description: How the lag exporter logs in with SASL.
        type: str
        choices: [PLAIN, SCRAM-SHA-256, SCRAM-SHA-512]
        default: SCRAM-SHA-512
      kafka_external_user:
        description: Its user. It must be allowed to describe the cluster, and all topics and groups.
        type: str
        default: ""
      kafka_external_password:
        description: Its password, from a vault.
        type: str
        no_log: true
      kafka_external_ca_file:
        description: PEM file on the control node with the CA of the brokers; empty for the CAs that the monitoring host trusts.
        type: str
        default: ""
      kafka_external_certificate_file:
        description: PEM file on the control node with a certificate and its key for the lag exporter, if the listener asks for one. It
          may be encrypted with ansible-vault.
        type: str
        default: ""
      kafka_external_log_files:
        description: Kafka's own logs, such as C(server.log), whose events mtail counts. Without any, mtail is not installed.
        type: list
        elements: str
        default: []
      kafka_external_log_group:
        description: A group that may read those files; empty if everyone may.
        type: str
        default: ""
