---
# Which roles and plugins are public, and which are internal. Deprecated modules are listed in runtime.yml.
# Public names keep working, and so do the internal names of version 0.1.0. Internal names that were added later may change in any release.
# `python -m tools.role_docs` writes the two lists of roles from the roles' descriptions; list plugins by hand.

# For a user's own plays.
public:
  role:
    - alertmanager
    - grafana
    - host
    - jmx_exporter
    - kafka_exporter
    - kafka_topics
    - kafka_users
    - mtail
    - node_exporter
    - prometheus
  module:
    - alertmanager_silence
    - kafka_cluster_info
    - kafka_config_info
    - kafka_feature_info
    - kafka_leader_election
    - kafka_node_info
    - kafka_node_ready
    - kafka_partition_balance
    - kafka_restart_gate
    - kafka_topics
    - kafka_users
  filter:
    - cluster_nodes
    - endpoint
    - inventory_check
    - java_properties
    - placement
    - quorum
  callback:
    - short

# Parts of the playbooks, which prepare their input.
internal:
  role:
    - kafka
    - kafka_adoption
    - kafka_backup
    - kafka_balance
    - kafka_canary
    - kafka_common
    - kafka_doctor
    - kafka_external
    - kafka_features
    - kafka_firewall
    - kafka_lock
    - kafka_log_levels
    - kafka_logs
    - kafka_plan
    - kafka_preflight
    - kafka_recovery
    - kafka_removal
    - kafka_report
    - kafka_roll
    - kafka_start
    - kafka_status
    - kafka_tls
    - kafka_uninstall
    - kafka_what_if
    - log_shipper
    - monitoring
  module:
    - artifact_install
    - component
    - component_info
    - config_files
    - confirmation_check
    - doctor_bundle
    - doctor_report
    - file_contexts
    - firewall_rules
    - grafana_data_source_info
    - grafana_password
    - grafana_secret_key
    - host_info
    - host_metrics
    - installed_files
    - inventory_folder
    - jmx_rules
    - json_document
    - kafka_authority
    - kafka_backup
    - kafka_bundle_fetch
    - kafka_canary
    - kafka_canary_gate
    - kafka_canary_password
    - kafka_certificate_reload
    - kafka_certificate_request
    - kafka_certificates
    - kafka_client_info
    - kafka_cluster_lock
    - kafka_configs
    - kafka_cut_copies
    - kafka_data_guard
    - kafka_description_info
    - kafka_directories
    - kafka_directory_drain
    - kafka_features
    - kafka_fencing
    - kafka_hold
    - kafka_installation_info
    - kafka_log_fetch
    - kafka_log_levels
    - kafka_log_merge
    - kafka_metadata_info
    - kafka_metadata_restore
    - kafka_missed_election
    - kafka_offline_info
    - kafka_process_info
    - kafka_quorum_voter
    - kafka_registration
    - kafka_replica_info
    - kafka_replication_info
    - kafka_restart
    - kafka_restart_request
    - kafka_retention_info
    - kafka_state_info
    - kafka_stop
    - kafka_storage
    - kafka_symptom_info
    - kafka_unclean_election
    - kafka_voter_endpoints
    - option_check
    - prometheus_reload
    - refuse
    - role_check
    - search_index_template
    - show_text
    - system_packages
    - systemd_units
    - what_if_report
  filter:
    - adoption_plan
    - advertised_address
    - alertmanager_config
    - canary_hosts
    - canary_settings
    - changing_hosts
    - cluster_plans
    - cluster_status
    - component_lines
    - component_verdict
    - controller_listeners
    - current_model
    - data_questions
    - differing_components
    - differing_hosts
    - doctor_copies
    - doctor_questions
    - doctor_readers
    - election_plan
    - failure_text
    - feature_plan
    - fetched_logs
    - firewall_hosts
    - firewall_obstacle
    - firewall_ports
    - grafana_access
    - grafana_address
    - grafana_data_sources
    - host_system
    - installed_items
    - joining_controllers
    - lock_hosts
    - lock_verdict
    - log_config
    - log_drift
    - log_levels_report
    - log_window
    - logs_link
    - minimum_rises
    - moved_controllers
    - named_by
    - other_versions
    - own_authorities
    - plan_summary
    - preflight
    - preflight_questions
    - prometheus_rules
    - recovery_plan
    - removal_plan
    - requesting_hosts
    - roll_turns
    - run_outcome
    - run_report
    - running_first
    - scrape_targets
    - secured_brokers
    - server_properties
    - skipped_nodes
    - start_plan
    - tagged_components
    - tools
    - unsigned_requests
    - web_options
    - with_exporter_ports
    - with_log_dirs
    - with_secrets
    - written_as
  lookup:
    - component_steps
    - confirmed
    - deprecation
    - digest_key
    - grafana_dashboards
    - host_library
    - play_variables
    - prometheus_additions
    - template_text

# With their successors. These filters warn by themselves: for one in runtime.yml, Ansible warns in every run, used or not.
deprecated:
  filter:
    health_questions: cluster_nodes
    listeners: server_properties
    topology: inventory_check
