---
# What happens when a public variable leaves the inventory. test_removals.py fails for a variable that is not listed here.

# These leave state outside the collection's files. Each needs a test that takes it out, and a row in docs/undo.md.
cases:
  - variables: kafka_properties kafka_broker_properties kafka_controller_properties kafka_host_properties
    tests:
      - tests/unit/plugins/module_utils/_planning/test_removed_properties.py::test_a_default_that_keeps_less_needs_a_confirmation
      - tests/unit/plugins/module_utils/_planning/test_removed_properties.py::test_a_default_that_keeps_more_is_restored_live
      - tests/unit/plugins/module_utils/_planning/test_property_changes.py::test_a_value_of_ours_goes_when_no_process_would_fall_back
      - tests/unit/plugins/module_utils/_planning/test_property_changes.py::test_a_value_of_a_node_goes_when_it_would_not_fall_back
      - tests/unit/plugins/module_utils/_planning/test_tiering_removed.py::test_the_revert_is_refused_while_a_topic_is_tiered
  - variables: kafka_plugins kafka_plugin_dirs
    tests:
      - tests/unit/plugins/module_utils/_planning/test_tiering_removed.py::test_the_folders_of_removed_plug_ins_are_named
  - variables: kafka_topics
    tests:
      - tests/unit/plugins/modules/test_kafka_topics.py::test_a_config_and_a_topic_that_are_taken_out_stay_until_the_advice_is_followed
  - variables: kafka_users
    tests:
      - tests/unit/plugins/modules/test_kafka_users_removal.py::test_a_deleted_user_is_named_until_it_is_locked_out
      - tests/unit/plugins/modules/test_kafka_users_removal.py::test_a_deleted_permission_is_named_and_can_be_removed
  - variables: kafka_monitor_principal
    tests:
      - tests/unit/plugins/modules/test_kafka_users_removal.py::test_a_deleted_user_without_a_password_is_named
  - variables: kafka_acls
    tests:
      - tests/unit/plugins/modules/test_kafka_users_removal.py::test_the_last_deleted_acl_is_named_and_can_be_removed
  - variables: kafka_quotas
    tests:
      - tests/unit/plugins/modules/test_kafka_users_removal.py::test_the_last_deleted_quota_is_named_and_can_be_removed
  - variables: kafka_listeners kafka_sasl_mechanisms kafka_oauth kafka_super_users
    tests:
      - tests/unit/plugins/module_utils/_access/test_ended_logins.py::test_users_names_what_was_removed_and_site_restarts_without_it
  - variables: kafka_log_levels kafka_log_levels_brokers kafka_log_levels_controllers kafka_log_levels_host
    tests:
      - molecule/log_levels/tests/test_1_declared.py::test_loggers_that_are_removed_are_back_and_silent_and_a_new_one_comes_with_the_file
  - variables: kafka_log_dirs
    tests:
      - molecule/disks/tests/test_1_disks.py::test_a_healthy_disk_with_an_only_copy_is_emptied_and_dropped
  - variables: kafka_canary_enabled
    tests:
      - molecule/canary/tests/test_canary.py::test_switched_off_it_is_gone_and_no_node_restarts
      - tests/unit/playbooks/test_reverts.py::test_a_canary_stays_until_a_broker_can_remove_its_topic
  - variables: host_sysctl kafka_app_log_dir mtail_enabled
    tests:
      - tests/unit/playbooks/test_reverts.py::test_a_node_names_what_stays_and_loses_mtail
  - variables: log_shipper_enabled log_shipper_urls
    tests:
      - tests/unit/playbooks/test_reverts.py::test_a_node_names_what_stays_and_loses_mtail
      - molecule/logs/tests/test_1_shipped.py::test_switched_off_it_is_gone
  - variables: monitoring_tls
    tests:
      - molecule/alerting/tests/test_alerting.py::test_monitoring_tls_is_switched_off_and_on_again
  - variables: monitoring_tls_jmx
    tests:
      - molecule/secure/tests/test_monitoring_tls.py::test_the_proxy_is_renewed_and_removed_without_a_restart_of_kafka
  - variables: kafka_firewall_enabled
    tests:
      - tests/unit/plugins/filter/internal/test_firewall_ports.py::test_rules_that_stay_without_the_switch_are_named
  - variables: kafka_firewall_clients kafka_firewall_viewers kafka_firewall_scrapers kafka_firewall_nodes
    tests:
      - tests/unit/plugins/filter/internal/test_firewall_ports.py::test_a_network_that_is_taken_out_is_no_longer_wanted
      - tests/unit/plugins/modules/test_firewall_rules.py::test_check_mode_then_a_run_then_nothing
  - variables: prometheus_alert_rules prometheus_alert_rules_files prometheus_scrape_configs prometheus_remote_write
    tests:
      - tests/unit/playbooks/test_prometheus_additions.py::test_additions_come_work_and_go
      - tests/unit/plugins/modules/test_prometheus_reload.py::test_a_reload_that_waits_for_a_removed_remote_write
  - variables: grafana_dashboard_files grafana_datasources
    tests:
      - tests/unit/playbooks/test_grafana_additions.py::test_additions_come_and_go_and_show_no_password
  - variables: alertmanager_receivers grafana_prometheus_password grafana_logs_password prometheus_data_dir alertmanager_data_dir grafana_data_dir
    tests:
      - tests/unit/playbooks/test_reverts.py::test_the_monitoring_servers_lose_their_secrets_and_name_their_old_data
  - variables: prometheus_rules_dir prometheus_targets_dir grafana_provisioning_dir grafana_dashboards_dir node_exporter_textfile_dir
    tests:
      - tests/unit/playbooks/test_reverts.py::test_the_old_directories_of_rules_targets_and_dashboards_are_named
  - variables: prometheus_retention_time prometheus_retention_size alertmanager_retention
    tests:
      - tests/unit/playbooks/test_reverts.py::test_a_retention_that_falls_back_to_its_default_is_named
  - variables: grafana_settings
    tests:
      - tests/unit/playbooks/test_reverts.py::test_the_monitoring_servers_lose_their_secrets_and_name_their_old_data
      - tests/unit/plugins/modules/test_grafana_password.py::test_another_name_of_the_administrator
  - variables: node_exporter_install prometheus_install alertmanager_install grafana_install
    tests:
      - tests/unit/playbooks/test_reverts.py::test_a_server_that_is_no_longer_managed_is_named_until_it_is_removed
  - variables: kafka_listener_names
    tests:
      - tests/unit/plugins/module_utils/_preflight/test_listeners.py::test_the_names_and_ports_of_an_adopted_cluster_stay_declared
  - variables: kafka_quorum_voters
    tests:
      - molecule/adopt/tests/test_adopt.py::test_a_cluster_is_taken_over_and_its_quorum_becomes_dynamic
  - variables: kafka_tls_mode
    tests:
      - tests/unit/plugins/modules/test_kafka_certificates.py::test_a_company_s_certificate_stays_when_the_mode_is_taken_out
  - variables: kafka_program_dir
    tests:
      - tests/unit/plugins/module_utils/_preflight/test_takeover.py::test_nothing_is_installed_among_the_old_programs
  - variables: kafka_connectors kafka_mirrors
    tests:
      - tests/unit/plugins/modules/test_kafka_connectors.py::test_only_files_that_nothing_refers_to_are_pruned
      - tests/unit/plugins/modules/test_kafka_connectors.py::test_each_state_leads_to_each_other
  - variables: kafka_connect_password
    tests:
      - tests/unit/plugins/module_utils/_inventory/test_connect_inventory.py::test_a_plaintext_cluster_needs_a_password_only_for_secrets
  # The following always have a value, so taking one out is a change of its value, which the tests make.
  - variables: kafka_min_insync_replicas
    tests:
      - tests/unit/plugins/module_utils/_planning/test_data_loss_confirmation.py::test_ways_to_destroy_data
  - variables: kafka_disk_reserve kafka_disk_brake
    tests:
      - tests/unit/plugins/modules/test_disk_reserve.py::test_the_reserve_is_allocated_resized_and_removed
      - molecule/full_disks/tests/test_brake.py::test_a_brake_that_leaves_the_inventory_is_lifted
  - variables: kafka_tuning
    tests:
      - tests/unit/plugins/module_utils/_tuning/test_tune.py::test_a_node_keeps_its_tuning_when_the_variable_is_removed
  - variables: kafka_metadata_log_dir
    tests:
      - tests/unit/plugins/module_utils/_preflight/test_moved_directories.py::test_the_metadata_log_moves_and_is_not_formatted
  - variables: kafka_address
    tests:
      - tests/unit/plugins/module_utils/_planning/test_controller_addresses.py::test_one_controller_may_move
      - tests/unit/plugins/module_utils/_planning/test_controller_addresses.py::test_two_never_move_at_once
  - variables: kafka_rack
    tests:
      - tests/unit/plugins/module_utils/_planning/test_property_changes.py::test_a_new_rack_points_to_the_moves
  - variables: kafka_node_id
    tests:
      - tests/unit/plugins/module_utils/_planning/test_restart_only.py::test_what_no_admin_api_can_change
  - variables: kafka_version
    tests:
      - tests/unit/plugins/module_utils/_planning/test_upgrade.py::test_a_change_of_version
  - variables: kafka_security
    tests:
      - tests/unit/plugins/module_utils/_preflight/test_security.py::test_an_ordinary_run_leaves_a_running_cluster_as_it_is
      - tests/unit/plugins/module_utils/_preflight/test_security.py::test_clients_are_not_cut_off_by_another_kind_of_login
  - variables: kafka_port kafka_controller_port kafka_tls_port kafka_internal_port kafka_controller_tls_port
    tests:
      - tests/unit/plugins/module_utils/_preflight/test_listeners.py::test_a_running_node_keeps_its_ports
  - variables: kafka_tls_dir
    tests:
      - tests/unit/plugins/module_utils/_preflight/test_certificates.py::test_a_control_node_without_the_authority

# These leave state that no run looks at, so docs/undo.md says what happens. None of them holds Kafka's messages or logins.
unnoticed: >-
  host_packages host_package_names host_install_java host_kafka_uid host_kafka_gid kafka_replication_factor log_shipper_index_settings
  kafka_connect_plugin_dirs

# These steer what a run checks or does, and describe no state.
only_the_run: >-
  host_keep_kafka_user host_download_proxy host_system_like kafka_quorum_sizes kafka_placement_policy kafka_extra_properties_allowed kafka_artifacts
  host_download_no_proxy kafka_artifacts_username kafka_artifacts_password
  kafka_artifacts_catalogue kafka_maintenance kafka_adopt_hosts kafka_adopt_inventory kafka_backup_reason kafka_backup_dir kafka_balance_execute
  kafka_balance_cancel kafka_balance_drain kafka_balance_exclude_brokers kafka_balance_exclude_topics kafka_balance_tolerance kafka_balance_throttle
  kafka_balance_traffic_seconds
  kafka_balance_batch kafka_balance_network kafka_start_timeout kafka_start_stall_timeout kafka_reboot_timeout kafka_reboot_upgrade
  kafka_confirm_data_loss kafka_report_file kafka_doctor_minutes kafka_doctor_timeout kafka_doctor_file kafka_doctor_bundle
  kafka_confirm_gaps kafka_confirm_mirror_restart kafka_copy_again kafka_switch_over_compare_all
  kafka_switch_over_mirror kafka_switch_over_cancel kafka_confirm_mirror kafka_confirm_repeats kafka_confirm_source_lost
  kafka_doctor_watch_seconds kafka_acknowledged_warnings kafka_clock_tolerance kafka_free_space_share kafka_free_space_stall_timeout
  kafka_doctor_bundle_max_bytes kafka_finalize kafka_break_lock kafka_log_level_override kafka_log_level_ttl kafka_log_levels_max_ttl
  kafka_log_levels_apply kafka_log_levels_serial kafka_log_report_file kafka_logs_minutes kafka_logs_since kafka_logs_until kafka_logs_max_bytes
  kafka_logs_file kafka_foreign_overrides kafka_confirm_old_clients kafka_change_roles kafka_restart_all kafka_roll_max_nodes kafka_plan_file
  kafka_accept_new_disk kafka_confirm_security kafka_replace kafka_recover_from kafka_recover_without kafka_remove kafka_roll_batch_size
  kafka_roll_stall_timeout kafka_roll_silenced_alerts kafka_roll_strict kafka_roll_unsafe_topics kafka_roll_canary kafka_topics_allow_delete
  kafka_load_test_seconds kafka_load_test_max_bytes kafka_load_test_message_bytes kafka_load_test_producers kafka_load_test_file kafka_confirm_load_test
  kafka_uninstall kafka_uninstall_data kafka_acls_remove kafka_what_if_rack kafka_what_if_hosts kafka_what_if_file log_shipper_require

# These shape files and services that every run brings to the declared state as a whole.
only_our_files: >-
  alertmanager_urls alertmanager_version alertmanager_port alertmanager_cluster_port alertmanager_bind_address alertmanager_watchdog alertmanager_smtp
  alertmanager_timings alertmanager_external_url alertmanager_content_dir alertmanager_arguments grafana_version grafana_port grafana_bind_address
  grafana_prometheus_url grafana_prometheus_user grafana_scrape_interval grafana_logs_datasource grafana_logs_user grafana_logs_url grafana_root_url
  grafana_anonymous_viewers grafana_content_dir grafana_admin_password host_program_paths jmx_exporter_version jmx_exporter_port
  jmx_exporter_bind_address jmx_exporter_profile jmx_exporter_content_dir kafka_cluster_name kafka_heap kafka_log_file_size kafka_log_file_count
  kafka_log_json kafka_log_filesystem_share kafka_java_home kafka_gc_options kafka_java_options kafka_jmx_agent kafka_consumer_policies
  kafka_exporter_implementation kafka_exporter_version kafka_exporter_klag_version kafka_exporter_port kafka_exporter_bind_address
  kafka_exporter_topic_filter kafka_exporter_topic_exclude kafka_exporter_group_filter kafka_exporter_group_exclude kafka_exporter_show_all
  kafka_exporter_poll_interval kafka_exporter_arguments kafka_external_roles kafka_external_data_dirs kafka_external_port kafka_external_protocol
  kafka_external_mechanism kafka_external_user kafka_external_password kafka_external_ca_file kafka_external_certificate_file kafka_external_log_files
  kafka_external_log_group kafka_tls_days kafka_tls_names log_shipper_user log_shipper_password log_shipper_ca log_shipper_template_priority
  log_shipper_queue_size log_shipper_batch_size log_shipper_event_size log_shipper_checkpoint_interval log_shipper_memory_max monitoring_tls_dir
  monitoring_tls_jmx_port monitoring_tls_jmx_bind_address mtail_port mtail_bind_address mtail_poll_interval mtail_arguments node_exporter_version
  node_exporter_port node_exporter_bind_address node_exporter_network_speed node_exporter_arguments prometheus_version prometheus_port
  prometheus_bind_address prometheus_scrape_interval prometheus_scrape_timeout prometheus_sample_limit prometheus_external_labels
  prometheus_existing_unit prometheus_existing_user prometheus_existing_password prometheus_external_url prometheus_content_dir
  prometheus_alert_profile prometheus_alert_thresholds prometheus_watched_topics prometheus_time_scale prometheus_runbook_url prometheus_dashboard_url
  prometheus_arguments kafka_connect_port kafka_connect_jmx_port kafka_connect_heap kafka_connect_java_options kafka_connect_properties
  kafka_connect_log_levels kafka_connect_plugins kafka_connect_connection
