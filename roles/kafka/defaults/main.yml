---
# --- Identity of the node. These have no default and must be set in the inventory. ---
# kafka_cluster_name: orders   # Hosts with the same name form one cluster.
# kafka_node_id: 11            # Permanent id, unique in its cluster. To keep it on new disks or a new host, run kraftops.kafka.replace.
# kafka_rack: a                # Failure zone of the host. Set it on all hosts of a cluster or on none.

# --- Cluster: the same on every node. ---
# Apache Kafka's version.
kafka_version: "4.3.2"

# tls+scram: certificates for nodes, users with passwords and ACLs for clients (docs/security.md).
# tls: the same, but clients have certificates too. plaintext: no protection; use it only
# inside a trusted network. A running cluster changes only with kraftops.kafka.security.
# found: the listeners and the security that kraftops.kafka.adopt has found, described by the properties (docs/adopt.md).
kafka_security: tls+scram

# How clients log in to the main listener: SCRAM-SHA-512, SCRAM-SHA-256, PLAIN or OAUTHBEARER (docs/logins.md).
kafka_sasl_mechanisms: [SCRAM-SHA-512]

# The tokens that OAUTHBEARER accepts: issuer, audience, and jwks_url or jwks_file; optionally ca_file, user_claim and verify_audience.
kafka_oauth: {}

# Replicas of every partition, including Kafka's internal topics.
kafka_replication_factor: 3

# Replicas that must have a write before it is acknowledged with acks=all. At most kafka_replication_factor - 1.
kafka_min_insync_replicas: 2

# Allowed numbers of controllers. Odd numbers only.
kafka_quorum_sizes: [3, 5]

# enforce: refuse a placement that loses the cluster when one rack fails. warn: only report it.
kafka_placement_policy: enforce

# --- Node. ---
# Name or address of this node for other nodes and clients; IPv6 without brackets, port and zone (fd00::11).
# Default: ansible_host if set, else the inventory name.
# kafka_address: broker-1.example.com

# Port of the client listener (brokers).
kafka_port: 9092

# Port of the controller listener (controllers).
kafka_controller_port: 9093

# The same with TLS. Brokers have a separate listener for each other and for the collection's tools.
kafka_tls_port: 9094
kafka_internal_port: 9096
kafka_controller_tls_port: 9095

# More listeners for clients, with TLS: {external: {port: 9097, address: kafka-1.example.com}}, for example for clients outside.
# All brokers need the same names. Default address: kafka_address. With protocol: SSL, clients log in with certificates instead of passwords.
# An entry may also have advertised_port, bind_address, mechanisms, oauth, certificate and key (docs/logins.md).
kafka_listeners: {}

# For clusters that kraftops.kafka.adopt has found: the names of their listeners without TLS, such as {client: PLAINTEXT}, and the controllers of a static
# quorum (controller.quorum.voters). Never change them; a quorum that has become dynamic no longer needs the latter.
kafka_listener_names: {}
kafka_quorum_voters: ""

# Data directories of a broker, one per disk.
kafka_log_dirs: [/var/lib/kafka/data]

# Directory of the metadata log. Separate, so that adding a data disk never moves it; use an SSD on controllers.
kafka_metadata_log_dir: /var/lib/kafka/metadata

# Directory of Kafka's own logs: server.log, controller.log, gc.log, a heap dump. Not on a data disk.
kafka_app_log_dir: /var/log/kafka

# Initial and maximum size of the Java heap. The rest of the memory is page cache, which is more important for brokers.
# If the inventory does not set it, kafka_tuning may choose a larger one.
kafka_heap: 1g

# Whether the heap, threads and socket buffers fit each host, unless the inventory sets them (docs/tuning.md): fit, or none for Kafka's
# defaults. With auto, a new cluster gets fit, and an existing one keeps what it has.
kafka_tuning: auto

# --- Kafka's own properties, by Kafka's own names. ---
# kafka_properties applies to all nodes; the properties for controllers and for brokers take precedence. Properties that the collection
# computes are refused, as are names and values that this version of Kafka does not support (docs/configuration.md).
kafka_properties: {}
kafka_controller_properties: {}
kafka_broker_properties: {}
# For one host. They take precedence over all others.
kafka_host_properties: {}

# Names of properties that belong to a plug-in, such as a metrics reporter; * matches any characters.
kafka_extra_properties_allowed: []

# --- Plug-ins (docs/plugins.md). ---
# Jars, or archives of jars: [{file: reporter-1.2.jar, digest: "sha256:..."}]. An entry may have its own source in place of kafka_artifacts.
# With username and password, the hosts log in to that source. With tiered_storage: true, only the storage manager of a broker loads it.
kafka_plugins: []

# Directories that plug-ins may write to, such as a cache. They are created for the user kafka.
kafka_plugin_dirs: []

# --- Logging. ---
# {logger: FATAL | ERROR | WARN | INFO | DEBUG | TRACE} for all nodes, for controllers, for brokers and for one host. The most specific
# level of a logger applies.
kafka_log_levels: {}
kafka_log_levels_controllers: {}
kafka_log_levels_brokers: {}
kafka_log_levels_host: {}

# Log files are rolled at this size (KiB, MiB, GiB are powers of 1024; KB, MB, GB of 1000), and this many rolled files are kept.
# If the inventory sets neither, a host with a small disk gets a smaller size that fits (docs/logs.md).
kafka_log_file_size: 100MiB
kafka_log_file_count: 10

# Also write every event as one line of JSON to kraftops-kafka.json, beside the text logs. Needs Kafka 4.
kafka_log_json: false

# Maximum share of their file system for Kafka's own logs: log files, garbage collector log, a heap dump, and the journal if it
# is on the same file system. The preflight refuses hosts where they could take more.
kafka_log_filesystem_share: 0.5

# --- Java. ---
# Where Kafka and its plug-ins are installed. Use /opt/kraftops_kafka/kafka if /opt/kafka belongs to another installation.
kafka_program_dir: /opt/kafka

# The Java installation to use; empty for the system's, which the role host installs.
kafka_java_home: ""

# Garbage collector options (Kafka, operations/java-version).
kafka_gc_options:
  - -XX:+UseG1GC
  - -XX:MaxGCPauseMillis=20
  - -XX:InitiatingHeapOccupancyPercent=35
  - -XX:+ExplicitGCInvokesConcurrent

# Additional JVM options, one per entry; spaces, quotes and # are passed literally. Set the heap with kafka_heap.
kafka_java_options: []

# A JMX agent as a JVM option (-javaagent:...); empty for the one that the role jmx_exporter installs.
kafka_jmx_agent: ""

# --- Source of the software. ---
# official; or a mirror's address (https://mirror.example/kafka); or a folder on each host (file:///srv/artifacts);
# or a folder on the control node (/srv/artifacts). Applies to every component of the collection.
kafka_artifacts: official

# The login for the mirror in kafka_artifacts, with the password from a vault; empty for none. No other server gets it.
kafka_artifacts_username: ""
kafka_artifacts_password: ""

# Versions and digests in addition to packaging/catalogue.yml, in the same format.
kafka_artifacts_catalogue: {}

# --- Changes of a running cluster. ---
# Skip this host: nothing on it is changed, and safety checks treat it as unavailable.
kafka_maintenance: false
