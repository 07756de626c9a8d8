---
__kafka_home: "{{ __kafka_node.program_dir }}/kafka-{{ __kafka_cluster.version }}"
# Kafka's own libraries come first, so that no plug-in replaces one of their classes.
__kafka_class_path: >-
  {{ ([__kafka_home ~ '/libs'] + __kafka_node.plugins | rejectattr('tiered_storage') | map(attribute='folder') | list) | join('/*:') }}/*
__kafka_python_version: 3.0.12

__kafka_system: "{{ __kafka_report.report | kraftops.kafka.host_system }}"
__kafka_java: "{{ kafka_java_home or __kafka_system.java_home }}/bin/java"

__kafka_jmx_version: "{{ jmx_exporter_version | default(__kafka_defaults.jmx_exporter_version) }}"
__kafka_jmx_address: >-
  {{ (jmx_exporter_bind_address | default(__kafka_defaults.jmx_exporter_bind_address) or '0.0.0.0')
     | kraftops.kafka.endpoint(__kafka_node.jmx_exporter_port) }}
__kafka_jmx_agent: >-
  {{ kafka_jmx_agent or '-javaagent:/opt/jmx_exporter/jmx_exporter-' ~ __kafka_jmx_version ~
     '/jmx_prometheus_javaagent.jar=' ~ __kafka_jmx_address ~ ':/etc/kafka/jmx_exporter.yml' }}

__kafka_log_options:
  log4j2.yaml: -Dlog4j2.configurationFile=/etc/kafka/log4j2.yaml
  log4j.properties: -Dlog4j.configuration=file:/etc/kafka/log4j.properties
__kafka_tools: "{{ __kafka_model | kraftops.kafka.tools(inventory_hostname, __kafka_java, __kafka_system.programs.sudo_tools) }}"
# While a node runs a version other than the declared one, its tools and log configuration are held until its turn, so that they always
# match the running version.
__kafka_other_version: "{{ __kafka_running and __kafka_report.report.kafka_version not in ['', __kafka_cluster.version] }}"

# The model has references in place of secrets; the task that writes the file resolves them.
__kafka_secret_variables:
  kafka_properties: "{{ kafka_properties }}"
  kafka_broker_properties: "{{ kafka_broker_properties }}"
  kafka_controller_properties: "{{ kafka_controller_properties }}"
  kafka_host_properties: "{{ kafka_host_properties }}"
  kafka_users: "{{ kafka_users | default({}) if __kafka_node.plain_logins else {} }}"
__kafka_loaded_script: /usr/local/lib/kafka-loaded

__kafka_held: "{{ inventory_hostname in __kafka_plan.held | default([]) }}"
__kafka_stays_stopped: "{{ __kafka_held | bool and not __kafka_controller_address }}"
# After a plan, the guard has already checked the brokers' copies and held back those that must not start. Only controllers are checked again.
__kafka_format: >-
  {{ __kafka_decision | combine({'guard': {'brokers': []}} if __kafka_decision.guard and __kafka_plan is defined else {}, recursive=true) }}

# --- Commands of the collection on the host (docs/host_commands.md). One name per line, sorted. ---
__kafka_command_home: /opt/kraftops_kafka
__kafka_commands:
  - kafka-brake
  - kafka-log-check
  - kafka-log-levels
  - kafka-probe
# Periodic probes: `command` with its arguments runs as the user kafka, every `seconds`;
# `writes` is a writable directory in addition to that of the metrics.
__kafka_probes: "{{ __kafka_usual_probes + ([__kafka_brake] if __kafka_cluster.disk_brake and __kafka_broker_address else []) }}"
__kafka_usual_probes:
  - name: kafka-log-check
    description: Check of log levels and of the size of the logs
    command: "kafka-log-check {{ __kafka_textfile_dir }}/kafka_logs.prom"
    seconds: 120
    # It runs at a low priority, and compiles its Python files the first time. Only a hang should reach this limit.
    timeout: 600
    writes: "{{ __kafka_node.app_log_dir }}"
  - name: kafka-probe
    description: Probe of what no exporter knows
    command: "kafka-probe {{ __kafka_textfile_dir }}"
    seconds: 60
    # Its work grows with the cluster. It ends itself when it makes no progress, so this time limit is only a last resort.
    timeout: 900
    memory: 1G
# Each run watches the disks for a minute.
__kafka_brake:
  name: kafka-brake
  description: Brake on writes before a data disk is full
  command: "kafka-brake {{ __kafka_cluster.disk_brake }}"
  seconds: 1
  timeout: 300
__kafka_textfile_dir: "{{ node_exporter_textfile_dir | default(__kafka_defaults.node_exporter_textfile_dir) }}"
__kafka_host_node: >-
  {{ {'name': inventory_hostname, 'node_id': __kafka_node.node_id, 'cluster': __kafka_node.cluster,
      'broker': __kafka_broker_address, 'controller': __kafka_controller_address} }}
# The broker with the lowest id that accepts connections reports the cluster-wide metrics.
__kafka_probe_facts: >-
  {{ {'role': __kafka_node.role, 'broker': __kafka_broker_address, 'filters': __kafka_lag_filters, 'brake': __kafka_cluster.disk_brake > 0,
      'lower': __kafka_cluster.bootstrap[:__kafka_cluster.brokers.index(inventory_hostname)] if __kafka_broker_address else []} }}

# --- A node's turn in a rolling restart. ---
__kafka_turn_files: >-
  {{ lookup('kraftops.kafka.component_steps', 'kafka', stage=['files']).kafka.steps[0].config_files.files | map('combine', {'hold': false}) }}
__kafka_nothing_further: "No further {{ 'batch was started' if __kafka_batch is defined else 'node was restarted' }}."
__kafka_emptied: "{{ __kafka_drained.emptied | default([]) }}"
__kafka_is_short: "{{ inventory_hostname in __kafka_starts.unclean | default([]) }}"
# Files written by an earlier run that was killed before the restart.
__kafka_turn_earlier: "{{ __kafka_turn_failed.written | map(attribute='path') | reject('in', __kafka_turn.changed_files) | list }}"
__kafka_turn_reverted: >-
  {{ (['unit: kafka.service → ' ~ __kafka_predecessor.unit] if __kafka_predecessor else [])
     | union(__kafka_turn.written | map(attribute='text') | list + __kafka_turn_earlier) | join('; ') }}
