---
argument_specs:
  main:
    short_description: (Internal) Sets up Kafka's controllers and brokers in KRaft mode
    description:
      - This role installs, configures, formats and starts each Kafka node. A host in the group C(kafka_controllers) becomes a controller, a
        host in C(kafka_brokers) becomes a broker, and a host in both groups becomes a combined node.
      - On a running node, the role does not change the files that Kafka loads when it starts. A rolling restart writes them just before it
        restarts that node.
      - Internal. Set the variables below in the inventory, and run the playbook C(kraftops.kafka.kafka), or C(kraftops.kafka.site) to set
        up the monitoring too. These playbooks first check the inventory and the hosts. The role needs the results of those checks, so it
        cannot run alone in your own play.
    options:
      kafka_cluster_name:
        description: Hosts with the same name form one cluster.
        type: str
        required: true
      kafka_node_id:
        description: Permanent id of a node, unique in its cluster. To keep it on new disks or a new host, run kraftops.kafka.replace.
        type: int
        required: true
      kafka_rack:
        description: Failure zone of the host. Set it on all hosts of a cluster or on none.
        type: str
      kafka_address:
        description: 'Name or address of this node for other nodes and clients; IPv6 without brackets, port and zone. Names must follow
          RFC 1123, but may contain underscores. Default: ansible_host if set, else the inventory name.'
        type: str
      kafka_version:
        description: Apache Kafka's version.
        type: str
        default: 4.3.2
      kafka_security:
        description: 'tls+scram: certificates for nodes, users with passwords and ACLs for clients (docs/security.md). tls: the same, but
          clients have certificates too. plaintext: no protection;
          use it only inside a trusted network. A running cluster changes only with kraftops.kafka.security. found: the listeners and the security
          that kraftops.kafka.adopt has found, described by the properties (docs/adopt.md).'
        type: str
        default: tls+scram
        choices:
          - plaintext
          - tls
          - tls+scram
          - found
      kafka_sasl_mechanisms:
        description: 'How clients log in to the main listener: SCRAM-SHA-512, SCRAM-SHA-256, PLAIN or OAUTHBEARER (docs/logins.md).'
        type: list
        elements: str
        default:
          - SCRAM-SHA-512
      kafka_oauth:
        description: 'The tokens that OAUTHBEARER accepts: issuer, audience, and jwks_url or jwks_file; optionally ca_file, user_claim and verify_audience.'
        type: dict
        default: {}
      kafka_replication_factor:
        description: Default number of replicas for new topics, including Kafka's internal topics.
        type: int
        default: 3
      kafka_min_insync_replicas:
        description: Replicas that must have a write before it is acknowledged with acks=all. At most kafka_replication_factor - 1, or 1 with a single
          broker.
        type: int
        default: 2
      kafka_quorum_sizes:
        description: Allowed numbers of controllers. Odd numbers only.
        type: list
        elements: int
        default:
          - 3
          - 5
      kafka_placement_policy:
        description: 'enforce: refuse a placement that loses the cluster when one rack fails. warn: only report it.'
        type: str
        default: enforce
        choices:
          - enforce
          - warn
      kafka_port:
        description: Port of the client listener without TLS.
        type: int
        default: 9092
      kafka_controller_port:
        description: Port of the controller listener without TLS.
        type: int
        default: 9093
      kafka_tls_port:
        description: Port of the client listener with TLS.
        type: int
        default: 9094
      kafka_internal_port:
        description: Port of the listener for brokers and the collection's tools with TLS.
        type: int
        default: 9096
      kafka_controller_tls_port:
        description: Port of the controller listener with TLS.
        type: int
        default: 9095
      kafka_listeners:
        description: 'More listeners for clients, with TLS: {external: {port: 9097, address: kafka-1.example.com}}, for example for clients
          outside. All brokers need the same names. Default address: kafka_address. With protocol: SSL, clients log in with certificates instead
          of passwords. An entry may also have advertised_port, bind_address, mechanisms, oauth, certificate and key (docs/logins.md).'
        type: dict
        default: {}
      kafka_listener_names:
        description: 'For clusters that kraftops.kafka.adopt has found: the names of their listeners without TLS, such as {client: PLAINTEXT}. Never change
          them.'
        type: dict
        default: {}
      kafka_quorum_voters:
        description: 'For clusters that kraftops.kafka.adopt has found: the controllers of a static quorum (controller.quorum.voters). Never change them; a
          quorum that has become dynamic no longer needs them.'
        type: str
        default: ''
      kafka_log_dirs:
        description: Data directories of a broker, one per disk.
        type: list
        elements: path
        default:
          - /var/lib/kafka/data
      kafka_metadata_log_dir:
        description: Directory of the metadata log. Separate, so that adding a data disk never moves it; use an SSD on controllers.
        type: str
        default: /var/lib/kafka/metadata
      kafka_app_log_dir:
        description: 'Directory of Kafka''s own logs: server.log, controller.log, gc.log, a heap dump. Not on a data disk.'
        type: str
        default: /var/log/kafka
      kafka_heap:
        description: >-
          Initial and maximum size of the Java heap. The rest of the memory is page cache, which is more important for brokers.
          If the inventory does not set it, O(kafka_tuning) may choose a larger one.
        type: str
        default: 1g
      kafka_tuning:
        description: >-
          Whether the heap, threads and socket buffers fit each host, unless the inventory sets them (docs/tuning.md): V(fit), or V(none)
          for Kafka's defaults. With V(auto), a new cluster gets V(fit), and an existing one keeps what it has.
        type: str
        choices: [auto, fit, none]
        default: auto
      kafka_properties:
        description: >-
          Kafka's properties for all nodes, such as C({log.retention.hours: 72}). Properties that the collection computes are refused.
        type: dict
        default: {}
      kafka_controller_properties:
        description: Kafka's properties for controllers only. They take precedence over O(kafka_properties).
        type: dict
        default: {}
      kafka_broker_properties:
        description: Kafka's properties for brokers only. They take precedence over O(kafka_properties).
        type: dict
        default: {}
      kafka_host_properties:
        description: Kafka's properties for one host. They take precedence over all others.
        type: dict
        default: {}
      kafka_extra_properties_allowed:
        description: Names of properties that belong to a plug-in, such as a metrics reporter; C(*) matches any characters.
        type: list
        elements: str
        default: []
      kafka_plugins:
        description: >-
          Jars, or archives of jars, each with its C(file) and C(digest). An entry may have its own C(source) in place of O(kafka_artifacts).
          With C(username) and C(password), the hosts log in to that source.
          With C(tiered_storage=true), only the storage manager of a broker loads it.
        type: list
        elements: dict
        default: []
      kafka_plugin_dirs:
        description: Directories that plug-ins may write to, such as a cache. They are created for the user kafka.
        type: list
        elements: str
        default: []
      kafka_log_levels:
        description: >-
          The log4j level of each logger on all nodes, such as C({kafka.server: DEBUG}). The levels are FATAL, ERROR, WARN, INFO, DEBUG
          and TRACE.
        type: dict
        default: {}
      kafka_log_levels_controllers:
        description: Log levels for controllers only. They take precedence over O(kafka_log_levels).
        type: dict
        default: {}
      kafka_log_levels_brokers:
        description: Log levels for brokers only. They take precedence over O(kafka_log_levels).
        type: dict
        default: {}
      kafka_log_levels_host:
        description: Log levels for a single host. They take precedence over the levels for all nodes, for controllers and for brokers.
        type: dict
        default: {}
      kafka_log_file_size:
        description: >-
          Size at which a log file is rolled. KiB, MiB and GiB are powers of 1024, KB, MB and GB powers of 1000. If the inventory sets
          neither this nor C(kafka_log_file_count), a host with a small disk gets a smaller size that fits.
        type: str
        default: 100MiB
      kafka_log_file_count:
        description: Number of rolled files to keep for each log.
        type: int
        default: 10
      kafka_log_json:
        description: Also write every event as one line of JSON to C(kraftops-kafka.json), beside the text logs. Needs Kafka 4.
        type: bool
        default: false
      kafka_log_filesystem_share:
        description: >-
          Maximum share of their file system for Kafka's own logs: log files, garbage collector log, a heap dump, and the journal if it
          is on the same file system. The preflight refuses hosts where they could take more.
        type: float
        default: 0.5
      kafka_program_dir:
        description: Where Kafka and its plug-ins are installed. Use /opt/kraftops_kafka/kafka if /opt/kafka belongs to another installation.
        type: str
        default: /opt/kafka
        choices: [/opt/kafka, /opt/kraftops_kafka/kafka]
      kafka_java_home:
        description: The Java installation to use; empty for the system's, which the role host installs.
        type: str
        default: ''
      kafka_gc_options:
        description: Garbage collector options (Kafka, operations/java-version).
        type: list
        elements: str
        default:
          - -XX:+UseG1GC
          - -XX:MaxGCPauseMillis=20
          - -XX:InitiatingHeapOccupancyPercent=35
          - -XX:+ExplicitGCInvokesConcurrent
      kafka_java_options:
        description: 'Additional JVM options, one per entry; spaces, quotes and # are passed literally. Set the heap with O(kafka_heap).'
        type: list
        elements: str
        default: []
      kafka_jmx_agent:
        description: A JMX agent as a JVM option (-javaagent:...); empty for the one that the role jmx_exporter installs.
        type: str
        default: ''
      kafka_artifacts:
        description: official; or a mirror's address (https://mirror.example/kafka); or a folder on each host (file:///srv/artifacts);
          or a folder on the control node (/srv/artifacts). Applies to every component of the collection.
        type: str
        default: official
      kafka_artifacts_username:
        description: User name for the mirror in O(kafka_artifacts); empty for none. No other server gets this login.
        type: str
        default: ""
      kafka_artifacts_password:
        description: Password for the mirror in O(kafka_artifacts), from a vault.
        type: str
        default: ""
        no_log: true
      kafka_artifacts_catalogue:
        description: Versions and digests in addition to packaging/catalogue.yml, in the same format.
        type: dict
        default: {}
      kafka_maintenance:
        description: 'Skip this host: nothing on it is changed, and safety checks treat it as unavailable.'
        type: bool
        default: false
