---
# kafka_connect_password has no default, because it is a secret.

# Port of the REST API.
kafka_connect_port: 8083
# Port of a worker's metrics.
kafka_connect_jmx_port: 9406
# Heap size of a worker.
kafka_connect_heap: 1g
# Additional JVM options, one per entry.
kafka_connect_java_options: []
# Additional worker properties, such as the default converters.
kafka_connect_properties: {}
# Log levels by logger.
kafka_connect_log_levels: {}
# Jars, or archives of jars, each with its file and digest, and optionally its source, username and password.
# With beside, which names the file of another entry, a driver joins that entry's plug-in.
kafka_connect_plugins: []
# Directories that connectors may write to. They are created for the user kafka_connect.
kafka_connect_plugin_dirs: []
# How workers reach a found cluster, with the keys bootstrap, protocol, mechanism, user, password, ca_file and certificate_file.
kafka_connect_connection: {}
# Connectors by name, with the keys config, secrets, user (from kafka_users) and state (running, paused, stopped or absent).
kafka_connectors: {}
# Mirrors into the workers' cluster by name, with the keys from (a cluster or a connection), topics, groups, password, prefix, config and state.
kafka_mirrors: {}
