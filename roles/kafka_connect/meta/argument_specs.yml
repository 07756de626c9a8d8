---
argument_specs:
  main:
    short_description: (Internal) Runs Kafka Connect, with connectors and mirrors
    description:
      - Sets up the workers of the group kafka_connect, and applies their connectors and mirrors. A host of that group is a worker only if it has
        C(kafka_connect_password), C(kafka_connectors) or C(kafka_mirrors).
      - Internal. Run the playbook C(kraftops.kafka.connect).
    options:
      kafka_connect_password:
        description: The workers' password on a secured cluster, from a vault. Any cluster needs it if a secret or a login is declared.
        type: str
        no_log: true
      kafka_connect_port:
        description: Port of the REST API.
        type: int
        default: 8083
      kafka_connect_jmx_port:
        description: Port of a worker's metrics.
        type: int
        default: 9406
      kafka_connect_heap:
        description: Heap size of a worker.
        type: str
        default: 1g
      kafka_connect_java_options:
        description: Additional JVM options, one per entry.
        type: list
        elements: str
        default: []
      kafka_connect_properties:
        description: Additional worker properties, such as the default converters.
        type: dict
        default: {}
      kafka_connect_log_levels:
        description: Log levels by logger.
        type: dict
        default: {}
      kafka_connect_plugins:
        description: Jars, or archives of jars, each with its file and digest, and optionally its source, username and password.
          With beside, which names the file of another entry, a driver joins that entry's plug-in.
        type: list
        elements: dict
        default: []
      kafka_connect_plugin_dirs:
        description: Directories that connectors may write to. They are created for the user kafka_connect.
        type: list
        elements: str
        default: []
      kafka_connect_connection:
        description: How workers reach a found cluster, with the keys bootstrap, protocol, mechanism, user, password, ca_file and certificate_file.
        type: dict
        default: {}
      kafka_connectors:
        description: Connectors by name, with the keys config, secrets, user (from kafka_users) and state (running, paused, stopped or absent).
        type: dict
        default: {}
      kafka_mirrors:
        description: Mirrors into the workers' cluster by name, with the keys from (a cluster or a connection), topics, groups, password, prefix,
          config and state.
        type: dict
        default: {}
