---
# Values that all Kafka roles derive from the model, a fact that validate.yml sets.
__kafka_node: "{{ __kafka_model.nodes[inventory_hostname] }}"
__kafka_cluster: "{{ __kafka_model.clusters[__kafka_node.cluster] }}"
# The metadata directory comes first; it may also be a data directory.
__kafka_data_directories: "{{ ([__kafka_node.metadata_log_dir] + __kafka_node.log_dirs) | unique }}"
# The first of these on each file system gets its reserve.
__kafka_reserve_directories: "{{ __kafka_node.log_dirs + [__kafka_node.metadata_log_dir] }}"
__kafka_decision: "{{ __kafka_preflight.nodes[inventory_hostname] }}"
__kafka_running: "{{ __kafka_report.report.kafka_active }}"
# The process of another installation that runs this node until its turn; empty if there is none.
__kafka_predecessor: "{{ __kafka_preflight.predecessors[inventory_hostname] | default({}) }}"
# In check mode, Kafka cannot be asked before its first start, nor before a takeover has installed the library for that.
__kafka_can_be_asked: "{{ not ansible_check_mode or (__kafka_running and not __kafka_predecessor) }}"
# How the directories of a running node change at its turn; empty if they do not.
__kafka_disks: "{{ __kafka_plan.disks[inventory_hostname] | default({}) }}"
__kafka_leaving_dirs: "{{ __kafka_disks.leaving | default([]) | difference(__kafka_node.log_dirs) }}"
# A broker that does not answer cannot move anything; the guard then checks which replicas it would leave behind.
__kafka_drains: "{{ __kafka_leaving_dirs | length > 0 and __kafka_data.reason | default('not asked') == '' and not ansible_check_mode }}"
__kafka_controller_address: "{{ __kafka_node.controller }}"
__kafka_broker_address: "{{ __kafka_node.broker }}"
__kafka_properties: "{{ (__kafka_model | kraftops.kafka.server_properties(inventory_hostname)).properties }}"
__kafka_secret_names: "{{ (__kafka_model | kraftops.kafka.server_properties(inventory_hostname)).secrets }}"
# This key stays the same for the whole run. It is a secret itself, so use it only where digests are computed.
__kafka_digest_key: "{{ lookup('kraftops.kafka.digest_key') }}"
__kafka_oauth: "{{ __kafka_model | kraftops.kafka.oauth_needs(inventory_hostname, kafka_java_options | default([])) }}"
__kafka_log_config: "{{ __kafka_model | kraftops.kafka.log_config(inventory_hostname) }}"
# The node that reads the state of the whole cluster: the first one that answered and is believed to be running, preferably a broker.
__kafka_observer: >-
  {{ (__kafka_cluster.brokers + __kafka_cluster.controllers) | kraftops.kafka.running_first(hostvars, ansible_play_hosts_all) | first }}
# The host on which that query runs. With --limit, all running nodes may be outside the run, and another installation's nodes lack our library.
__kafka_informant: >-
  {{ inventory_hostname if __kafka_loaded.state.running and not __kafka_predecessor and __kafka_reaches_brokers | bool
     else __kafka_preflight.informants[__kafka_cluster.name] }}
# A dedicated controller of a found cluster has no login for the brokers.
__kafka_reaches_brokers: "{{ 'broker' in __kafka_node.roles or __kafka_cluster.security != 'found' }}"
# Kafka was stopped for a reboot that did not happen.
__kafka_not_rebooted: "{{ __kafka_reboot_stopped is defined and not (__kafka_rebooted | default({})).rebooted | default(false) }}"
__kafka_absent: "{{ __kafka_cluster.nodes | difference(__kafka_preflight.nodes.keys() | list) }}"
# The list of nodes to pass to modules that query the whole cluster.
__kafka_cluster_nodes: "{{ __kafka_model | kraftops.kafka.cluster_nodes(__kafka_cluster.name, unavailable=__kafka_absent) }}"

# Some playbooks only restart Kafka with its new files, and set up nothing else. No other component has this tag.
__kafka_only_restart: {tags: [restart]}
__kafka_run_tags: "{{ ansible_run_tags if __kafka_set_up | default(true) else __kafka_only_restart.tags }}"

# The doctor and the probe follow the settings of the alerts, which belong to the first monitoring host.
__kafka_monitor: "{{ (__kafka_model.monitoring + [inventory_hostname])[0] }}"
__kafka_time_scale: "{{ hostvars[__kafka_monitor].prometheus_time_scale | default(__kafka_defaults.prometheus_time_scale) }}"
__kafka_lag_filters:
  group_filter: "{{ hostvars[__kafka_monitor].kafka_exporter_group_filter | default(__kafka_defaults.kafka_exporter_group_filter) }}"
  group_exclude: "{{ hostvars[__kafka_monitor].kafka_exporter_group_exclude | default(__kafka_defaults.kafka_exporter_group_exclude) }}"
  topic_filter: "{{ hostvars[__kafka_monitor].kafka_exporter_topic_filter | default(__kafka_defaults.kafka_exporter_topic_filter) }}"
  topic_exclude: "{{ hostvars[__kafka_monitor].kafka_exporter_topic_exclude | default(__kafka_defaults.kafka_exporter_topic_exclude) }}"
