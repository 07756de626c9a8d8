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
    - kafka_write_denial
  nodes:
    - kafka_certificate_reload
    - kafka_cluster_info
    - kafka_data_guard
    - kafka_description_info
    - kafka_feature_info
    - kafka_load_test
    - kafka_quorum_voter
    - kafka_registration
    - kafka_restart_batches
    - kafka_restart_gate
    - kafka_rights_info
    - kafka_state_info
    - kafka_voter_endpoints

# Internal plugins are in the folders `internal`, and are called by their short names.
plugin_routing:
  modules:
    artifact_install: {redirect: kraftops.kafka.internal.artifact_install}
    component: {redirect: kraftops.kafka.internal.component}
    component_info: {redirect: kraftops.kafka.internal.component_info}
    config_files: {redirect: kraftops.kafka.internal.config_files}
    confirmation_check: {redirect: kraftops.kafka.internal.confirmation_check}
    disk_reserve: {redirect: kraftops.kafka.internal.disk_reserve}
    doctor_bundle: {redirect: kraftops.kafka.internal.doctor_bundle}
    doctor_report: {redirect: kraftops.kafka.internal.doctor_report}
    file_contexts: {redirect: kraftops.kafka.internal.file_contexts}
    firewall_rules: {redirect: kraftops.kafka.internal.firewall_rules}
    grafana_data_source_info: {redirect: kraftops.kafka.internal.grafana_data_source_info}
    grafana_password: {redirect: kraftops.kafka.internal.grafana_password}
    grafana_secret_key: {redirect: kraftops.kafka.internal.grafana_secret_key}
    host_info: {redirect: kraftops.kafka.internal.host_info}
    host_metrics: {redirect: kraftops.kafka.internal.host_metrics}
    installed_files: {redirect: kraftops.kafka.internal.installed_files}
    inventory_folder: {redirect: kraftops.kafka.internal.inventory_folder}
    jmx_rules: {redirect: kraftops.kafka.internal.jmx_rules}
    json_document: {redirect: kraftops.kafka.internal.json_document}
    kafka_authority: {redirect: kraftops.kafka.internal.kafka_authority}
    kafka_backup: {redirect: kraftops.kafka.internal.kafka_backup}
    kafka_bundle_fetch: {redirect: kraftops.kafka.internal.kafka_bundle_fetch}
    kafka_canary: {redirect: kraftops.kafka.internal.kafka_canary}
    kafka_canary_gate: {redirect: kraftops.kafka.internal.kafka_canary_gate}
    kafka_canary_password: {redirect: kraftops.kafka.internal.kafka_canary_password}
    kafka_certificate_reload: {redirect: kraftops.kafka.internal.kafka_certificate_reload}
    kafka_certificate_request: {redirect: kraftops.kafka.internal.kafka_certificate_request}
    kafka_certificates: {redirect: kraftops.kafka.internal.kafka_certificates}
    kafka_client_info: {redirect: kraftops.kafka.internal.kafka_client_info}
    kafka_cluster_lock: {redirect: kraftops.kafka.internal.kafka_cluster_lock}
    kafka_configs: {redirect: kraftops.kafka.internal.kafka_configs}
    kafka_connect_log_levels: {redirect: kraftops.kafka.internal.kafka_connect_log_levels}
    kafka_connect_secrets: {redirect: kraftops.kafka.internal.kafka_connect_secrets}
    kafka_connect_trust_info: {redirect: kraftops.kafka.internal.kafka_connect_trust_info}
    kafka_connect_worker: {redirect: kraftops.kafka.internal.kafka_connect_worker}
    kafka_connectors: {redirect: kraftops.kafka.internal.kafka_connectors}
    kafka_cut_copies: {redirect: kraftops.kafka.internal.kafka_cut_copies}
    kafka_data_guard: {redirect: kraftops.kafka.internal.kafka_data_guard}
    kafka_description_info: {redirect: kraftops.kafka.internal.kafka_description_info}
    kafka_directories: {redirect: kraftops.kafka.internal.kafka_directories}
    kafka_directory_drain: {redirect: kraftops.kafka.internal.kafka_directory_drain}
    kafka_features: {redirect: kraftops.kafka.internal.kafka_features}
    kafka_fencing: {redirect: kraftops.kafka.internal.kafka_fencing}
    kafka_found_secrets: {redirect: kraftops.kafka.internal.kafka_found_secrets}
    kafka_free_space: {redirect: kraftops.kafka.internal.kafka_free_space}
    kafka_hold: {redirect: kraftops.kafka.internal.kafka_hold}
    kafka_installation_info: {redirect: kraftops.kafka.internal.kafka_installation_info}
    kafka_link_info: {redirect: kraftops.kafka.internal.kafka_link_info}
    kafka_load_test: {redirect: kraftops.kafka.internal.kafka_load_test}
    kafka_log_fetch: {redirect: kraftops.kafka.internal.kafka_log_fetch}
    kafka_log_levels: {redirect: kraftops.kafka.internal.kafka_log_levels}
    kafka_log_merge: {redirect: kraftops.kafka.internal.kafka_log_merge}
    kafka_metadata_info: {redirect: kraftops.kafka.internal.kafka_metadata_info}
    kafka_metadata_restore: {redirect: kraftops.kafka.internal.kafka_metadata_restore}
    kafka_mirror_info: {redirect: kraftops.kafka.internal.kafka_mirror_info}
    kafka_mirror_ledger: {redirect: kraftops.kafka.internal.kafka_mirror_ledger}
    kafka_mirror_topics: {redirect: kraftops.kafka.internal.kafka_mirror_topics}
    kafka_missed_election: {redirect: kraftops.kafka.internal.kafka_missed_election}
    kafka_oauth_check: {redirect: kraftops.kafka.internal.kafka_oauth_check}
    kafka_offline_info: {redirect: kraftops.kafka.internal.kafka_offline_info}
    kafka_process_info: {redirect: kraftops.kafka.internal.kafka_process_info}
    kafka_quorum_voter: {redirect: kraftops.kafka.internal.kafka_quorum_voter}
    kafka_registration: {redirect: kraftops.kafka.internal.kafka_registration}
    kafka_replica_info: {redirect: kraftops.kafka.internal.kafka_replica_info}
    kafka_replication_info: {redirect: kraftops.kafka.internal.kafka_replication_info}
    kafka_restart: {redirect: kraftops.kafka.internal.kafka_restart}
    kafka_restart_batches: {redirect: kraftops.kafka.internal.kafka_restart_batches}
    kafka_restart_request: {redirect: kraftops.kafka.internal.kafka_restart_request}
    kafka_retention_info: {redirect: kraftops.kafka.internal.kafka_retention_info}
    kafka_rights_info: {redirect: kraftops.kafka.internal.kafka_rights_info}
    kafka_space_info: {redirect: kraftops.kafka.internal.kafka_space_info}
    kafka_start_info: {redirect: kraftops.kafka.internal.kafka_start_info}
    kafka_state_info: {redirect: kraftops.kafka.internal.kafka_state_info}
    kafka_stop: {redirect: kraftops.kafka.internal.kafka_stop}
    kafka_storage: {redirect: kraftops.kafka.internal.kafka_storage}
    kafka_switch_over: {redirect: kraftops.kafka.internal.kafka_switch_over}
    kafka_symptom_info: {redirect: kraftops.kafka.internal.kafka_symptom_info}
    kafka_unclean_election: {redirect: kraftops.kafka.internal.kafka_unclean_election}
    kafka_voter_endpoints: {redirect: kraftops.kafka.internal.kafka_voter_endpoints}
    kafka_write_denial: {redirect: kraftops.kafka.internal.kafka_write_denial}
    option_check: {redirect: kraftops.kafka.internal.option_check}
    prometheus_reload: {redirect: kraftops.kafka.internal.prometheus_reload}
    refuse: {redirect: kraftops.kafka.internal.refuse}
    role_check: {redirect: kraftops.kafka.internal.role_check}
    search_index_template: {redirect: kraftops.kafka.internal.search_index_template}
    show_text: {redirect: kraftops.kafka.internal.show_text}
    system_packages: {redirect: kraftops.kafka.internal.system_packages}
    systemd_units: {redirect: kraftops.kafka.internal.systemd_units}
    what_if_report: {redirect: kraftops.kafka.internal.what_if_report}
    # Names of earlier releases. Ansible requires a removal_version: they stay at least until then.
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
    artifact_install: {redirect: kraftops.kafka.internal.artifact_install}
    component: {redirect: kraftops.kafka.internal.component}
    component_info: {redirect: kraftops.kafka.internal.component_info}
    confirmation_check: {redirect: kraftops.kafka.internal.confirmation_check}
    doctor_bundle: {redirect: kraftops.kafka.internal.doctor_bundle}
    doctor_report: {redirect: kraftops.kafka.internal.doctor_report}
    host_info: {redirect: kraftops.kafka.internal.host_info}
    inventory_folder: {redirect: kraftops.kafka.internal.inventory_folder}
    json_document: {redirect: kraftops.kafka.internal.json_document}
    kafka_authority: {redirect: kraftops.kafka.internal.kafka_authority}
    kafka_bundle_fetch: {redirect: kraftops.kafka.internal.kafka_bundle_fetch}
    kafka_certificate_request: {redirect: kraftops.kafka.internal.kafka_certificate_request}
    kafka_certificates: {redirect: kraftops.kafka.internal.kafka_certificates}
    kafka_cluster_lock: {redirect: kraftops.kafka.internal.kafka_cluster_lock}
    kafka_directory_drain: {redirect: kraftops.kafka.internal.kafka_directory_drain}
    kafka_log_fetch: {redirect: kraftops.kafka.internal.kafka_log_fetch}
    option_check: {redirect: kraftops.kafka.internal.option_check}
    refuse: {redirect: kraftops.kafka.internal.refuse}
    role_check: {redirect: kraftops.kafka.internal.role_check}
    show_text: {redirect: kraftops.kafka.internal.show_text}
    system_packages: {redirect: kraftops.kafka.internal.system_packages}
    what_if_report: {redirect: kraftops.kafka.internal.what_if_report}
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
  # Without the underscore, Ansible reports a recursive redirect, because it looks up only the last part of a filter's name.
  filter:
    adoption_plan: {redirect: kraftops.kafka.internal._adoption_plan}
    advertised_address: {redirect: kraftops.kafka.internal._advertised_address}
    alertmanager_config: {redirect: kraftops.kafka.internal._alertmanager_config}
    batch_question: {redirect: kraftops.kafka.internal._batch_question}
    batch_verdict: {redirect: kraftops.kafka.internal._batch_verdict}
    canary_hosts: {redirect: kraftops.kafka.internal._canary_hosts}
    canary_settings: {redirect: kraftops.kafka.internal._canary_settings}
    changing_hosts: {redirect: kraftops.kafka.internal._changing_hosts}
    cluster_plans: {redirect: kraftops.kafka.internal._cluster_plans}
    cluster_status: {redirect: kraftops.kafka.internal._cluster_status}
    component_lines: {redirect: kraftops.kafka.internal._component_lines}
    component_verdict: {redirect: kraftops.kafka.internal._component_verdict}
    connect_access: {redirect: kraftops.kafka.internal._connect_access}
    connect_files: {redirect: kraftops.kafka.internal._connect_files}
    connect_log_config: {redirect: kraftops.kafka.internal._connect_log_config}
    connect_workers: {redirect: kraftops.kafka.internal._connect_workers}
    controller_listeners: {redirect: kraftops.kafka.internal._controller_listeners}
    current_model: {redirect: kraftops.kafka.internal._current_model}
    data_questions: {redirect: kraftops.kafka.internal._data_questions}
    differing_components: {redirect: kraftops.kafka.internal._differing_components}
    differing_hosts: {redirect: kraftops.kafka.internal._differing_hosts}
    doctor_copies: {redirect: kraftops.kafka.internal._doctor_copies}
    doctor_questions: {redirect: kraftops.kafka.internal._doctor_questions}
    doctor_readers: {redirect: kraftops.kafka.internal._doctor_readers}
    election_plan: {redirect: kraftops.kafka.internal._election_plan}
    failure_text: {redirect: kraftops.kafka.internal._failure_text}
    feature_plan: {redirect: kraftops.kafka.internal._feature_plan}
    fetched_logs: {redirect: kraftops.kafka.internal._fetched_logs}
    firewall_hosts: {redirect: kraftops.kafka.internal._firewall_hosts}
    firewall_obstacle: {redirect: kraftops.kafka.internal._firewall_obstacle}
    firewall_ports: {redirect: kraftops.kafka.internal._firewall_ports}
    grafana_access: {redirect: kraftops.kafka.internal._grafana_access}
    grafana_address: {redirect: kraftops.kafka.internal._grafana_address}
    grafana_data_sources: {redirect: kraftops.kafka.internal._grafana_data_sources}
    host_system: {redirect: kraftops.kafka.internal._host_system}
    installed_items: {redirect: kraftops.kafka.internal._installed_items}
    joining_controllers: {redirect: kraftops.kafka.internal._joining_controllers}
    load_test_plan: {redirect: kraftops.kafka.internal._load_test_plan}
    load_test_report: {redirect: kraftops.kafka.internal._load_test_report}
    lock_hosts: {redirect: kraftops.kafka.internal._lock_hosts}
    lock_verdict: {redirect: kraftops.kafka.internal._lock_verdict}
    log_config: {redirect: kraftops.kafka.internal._log_config}
    log_drift: {redirect: kraftops.kafka.internal._log_drift}
    log_levels_report: {redirect: kraftops.kafka.internal._log_levels_report}
    log_window: {redirect: kraftops.kafka.internal._log_window}
    login_check: {redirect: kraftops.kafka.internal._login_check}
    logs_link: {redirect: kraftops.kafka.internal._logs_link}
    minimum_rises: {redirect: kraftops.kafka.internal._minimum_rises}
    moved_controllers: {redirect: kraftops.kafka.internal._moved_controllers}
    named_by: {redirect: kraftops.kafka.internal._named_by}
    oauth_needs: {redirect: kraftops.kafka.internal._oauth_needs}
    other_versions: {redirect: kraftops.kafka.internal._other_versions}
    own_authorities: {redirect: kraftops.kafka.internal._own_authorities}
    plan_summary: {redirect: kraftops.kafka.internal._plan_summary}
    preflight: {redirect: kraftops.kafka.internal._preflight}
    preflight_questions: {redirect: kraftops.kafka.internal._preflight_questions}
    preload_model: {redirect: kraftops.kafka.internal._preload_model}
    prometheus_rules: {redirect: kraftops.kafka.internal._prometheus_rules}
    recovery_plan: {redirect: kraftops.kafka.internal._recovery_plan}
    removal_plan: {redirect: kraftops.kafka.internal._removal_plan}
    requesting_hosts: {redirect: kraftops.kafka.internal._requesting_hosts}
    roll_turns: {redirect: kraftops.kafka.internal._roll_turns}
    run_outcome: {redirect: kraftops.kafka.internal._run_outcome}
    run_report: {redirect: kraftops.kafka.internal._run_report}
    running_first: {redirect: kraftops.kafka.internal._running_first}
    scrape_targets: {redirect: kraftops.kafka.internal._scrape_targets}
    secured_brokers: {redirect: kraftops.kafka.internal._secured_brokers}
    server_properties: {redirect: kraftops.kafka.internal._server_properties}
    skipped_nodes: {redirect: kraftops.kafka.internal._skipped_nodes}
    space_plan: {redirect: kraftops.kafka.internal._space_plan}
    stale_logins: {redirect: kraftops.kafka.internal._stale_logins}
    start_plan: {redirect: kraftops.kafka.internal._start_plan}
    status_hosts: {redirect: kraftops.kafka.internal._status_hosts}
    switch_over_scope: {redirect: kraftops.kafka.internal._switch_over_scope}
    tagged_components: {redirect: kraftops.kafka.internal._tagged_components}
    tools: {redirect: kraftops.kafka.internal._tools}
    unfinished_hosts: {redirect: kraftops.kafka.internal._unfinished_hosts}
    unsigned_requests: {redirect: kraftops.kafka.internal._unsigned_requests}
    web_options: {redirect: kraftops.kafka.internal._web_options}
    with_batches: {redirect: kraftops.kafka.internal._with_batches}
    with_exporter_ports: {redirect: kraftops.kafka.internal._with_exporter_ports}
    with_log_dirs: {redirect: kraftops.kafka.internal._with_log_dirs}
    with_secrets: {redirect: kraftops.kafka.internal._with_secrets}
    written_as: {redirect: kraftops.kafka.internal._written_as}

# In release 0.3.0, each internal filter has a file of its own. These entries keep those files importable.
import_redirection:
  ansible_collections.kraftops.kafka.plugins.filter.internal._adoption_plan:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._advertised_address:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._alertmanager_config:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._batch_question:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.restarts_and_batches
  ansible_collections.kraftops.kafka.plugins.filter.internal._batch_verdict:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.restarts_and_batches
  ansible_collections.kraftops.kafka.plugins.filter.internal._canary_hosts:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._canary_settings:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._changing_hosts:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._cluster_plans:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._cluster_status:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.diagnosis
  ansible_collections.kraftops.kafka.plugins.filter.internal._component_lines:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.components
  ansible_collections.kraftops.kafka.plugins.filter.internal._component_verdict:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run
  ansible_collections.kraftops.kafka.plugins.filter.internal._connect_access:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.connect
  ansible_collections.kraftops.kafka.plugins.filter.internal._connect_files:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.connect
  ansible_collections.kraftops.kafka.plugins.filter.internal._connect_log_config:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.connect
  ansible_collections.kraftops.kafka.plugins.filter.internal._connect_workers:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.connect
  ansible_collections.kraftops.kafka.plugins.filter.internal._controller_listeners:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._current_model:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run
  ansible_collections.kraftops.kafka.plugins.filter.internal._data_questions:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._differing_components:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.components
  ansible_collections.kraftops.kafka.plugins.filter.internal._differing_hosts:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.components
  ansible_collections.kraftops.kafka.plugins.filter.internal._doctor_copies:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.diagnosis
  ansible_collections.kraftops.kafka.plugins.filter.internal._doctor_questions:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.diagnosis
  ansible_collections.kraftops.kafka.plugins.filter.internal._doctor_readers:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.diagnosis
  ansible_collections.kraftops.kafka.plugins.filter.internal._election_plan:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.recovery
  ansible_collections.kraftops.kafka.plugins.filter.internal._failure_text:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.reports
  ansible_collections.kraftops.kafka.plugins.filter.internal._feature_plan:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._fetched_logs:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.logs
  ansible_collections.kraftops.kafka.plugins.filter.internal._firewall_hosts:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.security
  ansible_collections.kraftops.kafka.plugins.filter.internal._firewall_obstacle:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.security
  ansible_collections.kraftops.kafka.plugins.filter.internal._firewall_ports:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.security
  ansible_collections.kraftops.kafka.plugins.filter.internal._grafana_access:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._grafana_address:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._grafana_data_sources:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._host_system:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run
  ansible_collections.kraftops.kafka.plugins.filter.internal._installed_items:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.components
  ansible_collections.kraftops.kafka.plugins.filter.internal._joining_controllers:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._load_test_plan:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.diagnosis
  ansible_collections.kraftops.kafka.plugins.filter.internal._load_test_report:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.diagnosis
  ansible_collections.kraftops.kafka.plugins.filter.internal._lock_hosts:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run
  ansible_collections.kraftops.kafka.plugins.filter.internal._lock_verdict:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run
  ansible_collections.kraftops.kafka.plugins.filter.internal._log_config:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.logs
  ansible_collections.kraftops.kafka.plugins.filter.internal._log_drift:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.logs
  ansible_collections.kraftops.kafka.plugins.filter.internal._log_levels_report:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.logs
  ansible_collections.kraftops.kafka.plugins.filter.internal._log_window:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.logs
  ansible_collections.kraftops.kafka.plugins.filter.internal._login_check:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.security
  ansible_collections.kraftops.kafka.plugins.filter.internal._logs_link:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._minimum_rises:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._moved_controllers:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._named_by:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run
  ansible_collections.kraftops.kafka.plugins.filter.internal._oauth_needs:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.security
  ansible_collections.kraftops.kafka.plugins.filter.internal._other_versions:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._own_authorities:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.security
  ansible_collections.kraftops.kafka.plugins.filter.internal._plan_summary:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._preflight:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.preflight_verdict
  ansible_collections.kraftops.kafka.plugins.filter.internal._preflight_questions:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run
  ansible_collections.kraftops.kafka.plugins.filter.internal._prometheus_rules:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._recovery_plan:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.recovery
  ansible_collections.kraftops.kafka.plugins.filter.internal._removal_plan:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.plans
  ansible_collections.kraftops.kafka.plugins.filter.internal._requesting_hosts:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.security
  ansible_collections.kraftops.kafka.plugins.filter.internal._roll_turns:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.restarts_and_batches
  ansible_collections.kraftops.kafka.plugins.filter.internal._run_outcome:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.reports
  ansible_collections.kraftops.kafka.plugins.filter.internal._run_report:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.reports
  ansible_collections.kraftops.kafka.plugins.filter.internal._running_first:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run
  ansible_collections.kraftops.kafka.plugins.filter.internal._scrape_targets:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._secured_brokers:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.security
  ansible_collections.kraftops.kafka.plugins.filter.internal._server_properties:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.components
  ansible_collections.kraftops.kafka.plugins.filter.internal._skipped_nodes:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run
  ansible_collections.kraftops.kafka.plugins.filter.internal._stale_logins:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.security
  ansible_collections.kraftops.kafka.plugins.filter.internal._start_plan:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.restarts_and_batches
  ansible_collections.kraftops.kafka.plugins.filter.internal._status_hosts:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.diagnosis
  ansible_collections.kraftops.kafka.plugins.filter.internal._switch_over_scope:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.connect
  ansible_collections.kraftops.kafka.plugins.filter.internal._tagged_components:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.components
  ansible_collections.kraftops.kafka.plugins.filter.internal._tools:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.components
  ansible_collections.kraftops.kafka.plugins.filter.internal._unfinished_hosts:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.restarts_and_batches
  ansible_collections.kraftops.kafka.plugins.filter.internal._unsigned_requests:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.security
  ansible_collections.kraftops.kafka.plugins.filter.internal._web_options:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._with_batches:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.restarts_and_batches
  ansible_collections.kraftops.kafka.plugins.filter.internal._with_exporter_ports:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring
  ansible_collections.kraftops.kafka.plugins.filter.internal._with_log_dirs:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.restarts_and_batches
  ansible_collections.kraftops.kafka.plugins.filter.internal._with_secrets:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.components
  ansible_collections.kraftops.kafka.plugins.filter.internal._written_as:
    redirect: ansible_collections.kraftops.kafka.plugins.filter.internal.components
