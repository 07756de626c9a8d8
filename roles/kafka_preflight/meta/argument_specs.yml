---
argument_specs:
  main:
    short_description: (Internal) Reads every host and decides whether it may be changed
    description:
      - Changes nothing on any host.
      - Internal. Run the playbook C(kraftops.kafka.plan).
    options:
      kafka_accept_new_disk:
        description: Directories to confirm as new or replaced, each as host:/directory. For use on the command line (-e).
        type: raw
        default: []
      kafka_clock_tolerance:
        description: Seconds by which the clocks of a cluster's hosts may differ before a run stops. The largest value of any host applies to all.
        type: int
        default: 1
      kafka_acknowledged_warnings:
        description: Names of the warnings that runs only count, as each warning prints it in brackets (docs/warnings.md). Set it for all hosts,
          a group or a host. It has no effect on a problem that stops a run.
        type: list
        elements: str
        default: []
        choices:
          - absent_user_has_access
          - access_times
          - alerts_replaced
          - authority_folder
          - certificate_missing
          - clock_not_synchronised
          - cloned_machine
          - closed_ports
          - closed_public_ports
          - cloud_init_hosts
          - combined_nodes
          - comment_in_secret
          - confirmation_in_inventory
          - connect_group_ignored
          - connector_rights
          - connector_setting_ignored
          - controller_ip_address
          - controllers_migrating
          - dashboards_folder
          - dashboards_replaced
          - dollar_in_data_source
          - exporter_port_not_set
          - exposed_ports
          - fapolicyd
          - faulty_dashboard
          - few_cores
          - file_system_type
          - fips_mode
          - firewall_name_unresolved
          - firewall_not_read
          - grafana_default_key
          - grafana_not_checked
          - grafana_not_set_up
          - heartbeat_interval
          - host_unreachable
          - kafka_group_members
          - kafka_not_running
          - kafka_user_changed
          - kafka_version
          - kept_password
          - kernel_settings_stay
          - left_behind
          - line_break_in_secret
          - message_size_limit
          - metrics_without_tls
          - mirror_circle
          - monitoring_memory
          - network_file_system
          - no_effect
          - no_firewall
          - no_lag_exporter
          - no_racks
          - no_reserve
          - node_skipped
          - noexec
          - not_tuned
          - numeric_rack
          - numeric_secret
          - old_firewall_rules
          - one_controller
          - one_replica
          - only_tls_1_3
          - packages_not_checked
          - password_without_tls
          - pattern_like_expression
          - pip_missing
          - plugin_directory
          - port_changes
          - prometheus_disk
          - prometheus_memory
          - rack_placement
          - readable_secrets
          - retention_changes
          - root_file_system
          - secret_in_config
          - secret_key_removed
          - security_check_off
          - security_step_pending
          - service_user_shell
          - services_left_running
          - shared_program_dir
          - small_heap
          - small_page_cache
          - smaller_log_files
          - socket_buffer_limit
          - spinning_disk
          - topic_of_another_program
          - topic_without_spare_replica
          - undeclared_user
          - uneven_racks
          - unknown_logger
          - unmanaged_service
          - unresolved_reference
          - untested_system
          - unused_variable
          - users_differ
      kafka_confirm_security:
        description: Name of the cluster for which a run may turn security off, or cut off clients that have no TLS or no ACL. For
          use on the command line (-e).
        type: str
        default: ''
      kafka_replace:
        description: Comma-separated inventory names of the nodes that kraftops.kafka.replace starts with new disks, or on new hosts, under their old ids.
          For use on the command line (-e).
        type: str
        default: ''
