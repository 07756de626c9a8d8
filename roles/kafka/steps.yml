---
# What a node has before its turn. On a first start, every node must finish a stage before any begins the next; the files in tasks/ call them.
- stage: install
  block:
    - name: Install Kafka
      artifact_install: {component: kafka, version: "{{ __kafka_cluster.version }}"}

    - name: Install the admin library
      artifact_install: {component: kafka_python, version: "{{ __kafka_python_version }}"}

- name: Write Kafka's files
  stage: files
  vars:
    __kafka_tools: "{{ __kafka_tools }}"
  config_files:
    digest_key: "{{ __kafka_digest_key }}"
    directories:
      - {path: /etc/kafka}
      - {path: "{{ __kafka_node.app_log_dir }}", owner: kafka, group: kafka, mode: "0750"}
      # The same as CacheDirectory= of the unit, because kafka-storage runs before the first start.
      - {path: /var/cache/kafka, owner: kafka, group: kafka}
    files:
      - "{{ __kafka_start_files }}"
      - "{{ __kafka_tools.files | map('combine', {'hold': __kafka_other_version | bool}) | list }}"
    absent_marked: "{{ __kafka_tools.stale }}"

- name: Write the commands of the collection
  stage: commands
  vars:
    __kafka_node: "{{ __kafka_node }}"
    __kafka_textfile_dir: "{{ __kafka_textfile_dir }}"
    # The commands import modules of the collection, which are installed beside them.
    __kafka_library: >-
      {{ lookup('kraftops.kafka.host_library', *(__kafka_commands | map('regex_replace', '^', role_path ~ '/files/')),
                directory=__kafka_command_home ~ '/lib') }}
  config_files:
    directories:
      # Lists all levels, so that no permissions depend on the umask.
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
  kafka_storage:
    stage: formatted
    decision: "{{ __kafka_format }}"
    java: "{{ __kafka_java }}"
    class_path: "{{ __kafka_class_path }}"
    config: /etc/kafka/server.properties

- name: Record the first start
  stage: start
  when: __kafka_with_storage | default(true)
  kafka_storage: {stage: started, decision: "{{ __kafka_decision }}"}

- name: Run the periodic probes
  stage: probes
  systemd_units:
    units:
      - {name: "{{ item.name }}.timer", loop: "{{ __kafka_probes }}"}
      - {name: kafka-log-levels.timer}
    gone: kafka-*.timer
    gone_mark: ExecStart={{ __kafka_command_home }}/bin/
