---
requires_ansible: ">=2.16.0"

# For module_defaults. Each group is named after the option that tells its modules where the cluster is.
action_groups:
  bootstrap:
    - kafka_canary
    - kafka_cut_copies
    - kafka_features
    - kafka_offline_info
    - kafka_partition_balance
    - kafka_replication_info
    - kafka_topics
    - kafka_unclean_election
    - kafka_users
  nodes:
    - kafka_certificate_reload
    - kafka_cluster_info
    - kafka_data_guard
    - kafka_description_info
    - kafka_feature_info
    - kafka_quorum_voter
    - kafka_registration
    - kafka_restart_batches
    - kafka_restart_gate
    - kafka_rights_info
    - kafka_state_info
    - kafka_voter_endpoints

# Names of earlier releases. Ansible requires a removal_version: they stay at least until then.
plugin_routing:
  modules:
    artifact:
      redirect: kraftops.kafka.artifact_install
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.artifact_install.}
    cluster_health:
      deprecation:
        removal_version: 2.0.0
        warning_text: Use kraftops.kafka.kafka_restart_gate or kraftops.kafka.kafka_cluster_info.
    cluster_lock:
      redirect: kraftops.kafka.kafka_cluster_lock
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.kafka_cluster_lock.}
    data_at_risk:
      redirect: kraftops.kafka.kafka_retention_info
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.kafka_retention_info.}
    live_configs:
      redirect: kraftops.kafka.kafka_config_info
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.kafka_config_info.}
    loaded_state:
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.kafka_process_info.}
    log_fetch:
      redirect: kraftops.kafka.kafka_log_fetch
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.kafka_log_fetch.}
    log_merge:
      redirect: kraftops.kafka.kafka_log_merge
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.kafka_log_merge.}
    node_ready:
      redirect: kraftops.kafka.kafka_node_ready
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.kafka_node_ready.}
    node_report:
      redirect: kraftops.kafka.host_info
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.host_info.}
    node_status:
      redirect: kraftops.kafka.kafka_node_info
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.kafka_node_info.}
    partition_balance:
      redirect: kraftops.kafka.kafka_partition_balance
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.kafka_partition_balance.}
    preferred_leaders:
      redirect: kraftops.kafka.kafka_leader_election
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.kafka_leader_election.}
    unit:
      redirect: kraftops.kafka.systemd_units
      deprecation: {removal_version: 2.0.0, warning_text: Use kraftops.kafka.systemd_units.}
  # A redirect of a module does not include its action plugin.
  action:
    artifact:
      redirect: kraftops.kafka.artifact_install
    cluster_lock:
      redirect: kraftops.kafka.kafka_cluster_lock
    log_fetch:
      redirect: kraftops.kafka.kafka_log_fetch
    node_report:
      redirect: kraftops.kafka.host_info
    partition_balance:
      redirect: kraftops.kafka.kafka_partition_balance
