---
# The steps that set up a Kafka controller or broker. They are not Ansible tasks: see "Steps" in docs/architecture.md.

# The files in tasks/ call one stage at a time, because on a first start every node must finish a stage before any node begins the next.
- stage: install
  block:
    - name: Install Kafka
      artifact_install: {component: kafka, root: "{{ __kafka_node.program_dir | dirname }}", version: "{{ __kafka_cluster.version }}"}

    - name: Install the admin library
      artifact_install: {component: kafka_python, version: "{{ __kafka_python_version }}"}

- stage: plugins
  block:
    - name: Install the plug-in {{ item.file }}
      loop: "{{ __kafka_node.plugins }}"
      artifact_install:
        component: plugin
        root: "{{ __kafka_node.program_dir }}"
        version: "{{ item.version }}"
        source: "{{ item.source or kafka_artifacts }}"
        catalogue: "{{ item.catalogue }}"
        listed_in: kafka_plugins

    # They may hold data, so an uninstall leaves them.
    - name: Create the directories of the plug-ins
      when: __kafka_node.plugin_dirs | length > 0 and __kafka_with_storage | default(true)
      config_files:
        directories: [{path: "{{ item }}", owner: kafka, group: kafka, mode: "0750", loop: "{{ __kafka_node.plugin_dirs }}"}]
        files: []

- name: Write Kafka's files
  stage: files
  cache: [__kafka_node, __kafka_cluster, __kafka_system, __kafka_java, __kafka_log_config, __kafka_running, __kafka_other_version, __kafka_tools, __kafka_oauth]
  config_files:
    digest_key: "{{ __kafka_digest_key }}"
    directories:
      - {path: /etc/kafka}
      - {path: "{{ __kafka_node.app_log_dir }}", owner: kafka, group: kafka, mode: "0750"}
      # The unit's CacheDirectory= is created here too, because kafka-storage runs before the first start.
      - {path: /var/cache/kafka, owner: kafka, group: kafka}
      - {path: /etc/kafka/oauth, when: __kafka_oauth.files | length > 0}
    files:
      # A running node gets held files only at its turn in a rolling restart, so that an unplanned restart never loads untested files.
      - path: /etc/kafka/server.properties
        template: server.properties.j2
        mode: "0640"
        group: kafka
        hold: "{{ __kafka_running }}"
        secrets: "{{ __kafka_secret_names }}"
      - {path: /etc/kafka/jvm.options, template: jvm.options.j2, hold: "{{ __kafka_running }}"}
      # This script is never held: it must exist before the unit that calls it, and it does not affect what Kafka loads.
      - {path: "{{ __kafka_loaded_script }}", content: "{{ lookup('ansible.builtin.file', 'kafka-loaded', rstrip=False) }}", mode: "0755"}
      - {path: /etc/systemd/system/kafka.service, template: kafka.service.j2, hold: "{{ __kafka_running }}"}
      # Kafka 4 reloads its log4j configuration while it runs (monitorInterval). Kafka 3.9 (reload4j) reads it at the next start, which is safe.
      # Another installation may have its own under this name, and needs it for a rollback.
      - path: /etc/kafka/{{ __kafka_log_config.file }}
        content: "{{ __kafka_log_config.content }}"
        hold: "{{ __kafka_other_version | bool or __kafka_predecessor | length > 0 }}"
      - path: /etc/kafka/loggers.json
        content: "{{ __kafka_log_config.declared | to_nice_json(sort_keys=true) }}\n"
        hold: "{{ __kafka_other_version | bool }}"
      - "{{ __kafka_tools.files | map('combine', {'hold': __kafka_other_version | bool}) | list }}"
      # These files are named after their content, so writing one does not affect what a running node would load.
      - {path: "{{ item.path }}", content: "{{ lookup('ansible.builtin.file', item.source, rstrip=False) }}", loop: "{{ __kafka_oauth.files }}"}
    absent_marked: "{{ __kafka_tools.stale }}"

- name: Keep the stores and secrets that the node was found with
  stage: secrets
  when: __kafka_cluster.security == 'found'
  kafka_found_secrets: {metadata_log_dir: "{{ __kafka_node.metadata_log_dir }}", java_home: "{{ __kafka_java | dirname | dirname }}"}

- name: Write the commands of the collection
  stage: commands
  cache: [__kafka_node, __kafka_monitor, __kafka_textfile_dir]
  vars:
    # The commands import modules of the collection, which are installed beside them.
    __kafka_library: >-
      {{ lookup('kraftops.kafka.host_library', *(__kafka_commands | map('regex_replace', '^', role_path ~ '/files/')),
                directory=__kafka_command_home ~ '/lib') }}
  config_files:
    directories:
      # Every level of the tree is listed, so that no permissions depend on the umask.
      - {path: "{{ __kafka_command_home }}"}
      - {path: "{{ __kafka_command_home }}/bin"}
      - "{{ __kafka_library.directories }}"
    files:
      - "{{ __kafka_library.files }}"
      - loop: "{{ __kafka_commands }}"
        path: "{{ __kafka_command_home }}/bin/{{ item }}"
        content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', item, rstrip=False) }}"
        mode: "0755"
      - loop: "{{ __kafka_probes }}"
        vars: {__kafka_probe: "{{ item }}"}
        block:
          - {path: "/etc/systemd/system/{{ item.name }}.service", template: probe.service.j2}
          - {path: "/etc/systemd/system/{{ item.name }}.timer", template: probe.timer.j2}
      - {path: /etc/systemd/system/kafka-log-levels@.service, template: kafka-log-levels.service.j2}
      - {path: /etc/systemd/system/kafka-log-levels.timer, template: kafka-log-levels.timer.j2}
      - {path: /etc/kafka/probe.json, content: "{{ __kafka_probe_facts | to_nice_json(sort_keys=true) }}\n"}
      - {path: /etc/kafka/node.json, content: "{{ __kafka_host_node | to_nice_json(sort_keys=true) }}\n"}
      - {path: /etc/kafka/monitoring-hosts, content: "{{ __kafka_model.monitoring | sort | join(' ') }}\n"}
      - {path: /etc/kafka/logging.json, content: "{{ __kafka_log_config.host | to_nice_json(sort_keys=true) }}\n"}
    # Files of other versions of the collection would otherwise remain importable and executable.
    absent_globs: ["{{ __kafka_command_home }}/bin/*", "{{ __kafka_command_home }}/lib/ansible_collections/**/*.py"]

- name: Write the manifest
  stage: manifest
  when: __kafka_with_storage | default(true)
  kafka_storage: {stage: recorded, decision: "{{ __kafka_decision }}"}

- name: Format new directories
  stage: format
  when: __kafka_with_storage | default(true)
  cache: [__kafka_node]
  kafka_storage:
    stage: formatted
    decision: "{{ __kafka_format }}"
    java: "{{ __kafka_java }}"
    class_path: "{{ __kafka_class_path }}"
    config: /etc/kafka/server.properties

- name: Reserve space for a start on a full disk
  stage: format
  when: __kafka_with_storage | default(true)
  disk_reserve:
    directories: "{{ __kafka_reserve_directories }}"
    size: "{{ kafka_disk_reserve | string }}"
    acknowledged: "{{ kafka_acknowledged_warnings | default([]) }}"

- name: Record the first start
  stage: start
  when: __kafka_with_storage | default(true)
  kafka_storage: {stage: started, decision: "{{ __kafka_decision }}"}

- name: Run the periodic probes
  stage: probes
  cache: [__kafka_node, __kafka_textfile_dir]
  systemd_units:
    units:
      - {name: "{{ item.name }}.timer", loop: "{{ __kafka_probes }}"}
      - {name: kafka-log-levels.timer}
    gone: kafka-*.timer
    gone_mark: ExecStart={{ __kafka_command_home }}/bin/

- name: Warn about log files that are left behind
  stage: probes
  leftovers:
    glob: /etc/kafka/jvm.options
    pattern: ^-Dkafka.logs.dir=(.+)
    declared: ["{{ __kafka_node.app_log_dir }}"]
    msg: >-
      kafka_app_log_dir is now {{ __kafka_node.app_log_dir }}, but Kafka's older log files stay in <found>.
      Delete them after the nodes have restarted.

# No run contacts such a host again, so only the nodes can remember it.
- name: Warn about monitoring hosts that have left the inventory
  stage: probes
  leftovers:
    warning: services_left_running
    glob: /etc/kafka/monitoring-hosts
    pattern: \S+
    declared: "{{ __kafka_model.monitoring }}"
    msg: >-
      The group monitoring no longer has <found>. The services there keep running, and their logins to the cluster
      {{ __kafka_node.cluster }} stay valid. Unless the host was only renamed, disable the services,
      and delete /etc/kafka_exporter, /etc/kafka_canary and, unless Kafka runs there, /etc/monitoring_tls.
      For a host that you cannot reach, see "Retire a monitoring host" in docs/undo.md.
