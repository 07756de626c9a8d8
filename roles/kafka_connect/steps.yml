---
# The steps that set up a worker of Kafka Connect. They are not Ansible tasks: see "Steps" in docs/architecture.md.

- name: Warn about workers that have left the inventory
  leftovers:
    warning: services_left_running
    glob: /etc/kafka_connect/worker.json
    pattern: '"([^"]+)": "https?://'
    declared: "{{ __kafka_connect_hosts }}"
    msg: >-
      The group kafka_connect no longer has <found>. A worker there keeps running tasks, and keeps their secrets. Unless the host was only
      renamed, run `systemctl disable --now kafka_connect kafka_connect_probe.timer` on it, and delete /etc/kafka_connect.

- name: Keep needrestart from restarting the worker
  config_files:
    directories: [{path: /etc/needrestart/conf.d}]
    files:
      - path: /etc/needrestart/conf.d/kafka_connect.conf
        content: |
          # Ansible managed
          $nrconf{override_rc}{qr(^kafka_connect\.service$)} = 0;

- name: Install packages
  packages:
    name: "{{ ['ca-certificates', 'openssl'] + (['java'] if host_install_java | default(true) | bool else []) }}"

- name: Create the user kafka_connect
  account: {name: kafka_connect}

- name: Install Kafka
  artifact_install: {component: kafka, root: "{{ __kafka_worker.program_dir | dirname }}", version: "{{ __kafka_connect_version }}"}

- name: Install the admin library
  artifact_install: {component: kafka_python, version: "{{ __kafka_connect_python_version }}"}

- name: Install the JMX exporter
  artifact_install: {component: jmx_exporter, version: "{{ __kafka_connect_jmx_version }}"}

- name: Write the worker's commands
  vars:
    __kafka_library: >-
      {{ lookup('kraftops.kafka.host_library', role_path ~ '/files/kafka-connect-probe', role_path ~ '/files/kafka-connectors',
                directory='/opt/kafka_connect/lib') }}
    __kafka_probe: {description: Probe of Kafka Connect's tasks and mirrors, seconds: 30}
  config_files:
    directories:
      - {path: /opt/kafka_connect}
      - {path: /opt/kafka_connect/bin}
      - {path: /opt/kafka_connect/plugins}
      - {path: /var/backups/kafka_connect, mode: "0700"}
      - "{{ __kafka_library.directories }}"
    files:
      - "{{ __kafka_library.files }}"
      - {path: /opt/kafka_connect/bin/prepare-start, content: "{{ lookup('ansible.builtin.file', 'prepare-start', rstrip=False) }}", mode: "0755"}
      - path: /opt/kafka_connect/bin/kafka-connect-probe
        content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', 'kafka-connect-probe', rstrip=False) }}"
        mode: "0755"
      - path: /usr/local/bin/kafka-connectors
        content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', 'kafka-connectors', rstrip=False) }}"
        mode: "0755"
      - {path: /etc/systemd/system/kafka_connect_probe.service, template: probe.service.j2}
      - {path: /etc/systemd/system/kafka_connect_probe.timer, template: "{{ role_path | dirname }}/kafka/templates/probe.timer.j2"}
    absent_globs: [/opt/kafka_connect/lib/ansible_collections/**/*.py]

- name: Install the plug-in {{ item.file }}
  stage: plugins
  loop: "{{ __kafka_worker.plugins }}"
  artifact_install:
    component: plugin
    root: "{{ item.folder | dirname | dirname }}"
    version: "{{ item.version }}"
    source: "{{ item.source or kafka_artifacts | default(__kafka_defaults.kafka_artifacts) }}"
    catalogue: "{{ item.catalogue }}"
    listed_in: kafka_connect_plugins
    # Connect skips a whole plug-in if it cannot read one of its folders, such as one that a killed run has left.
    work_dir: "{{ item.folder | dirname | dirname }}"

# They may hold data, so an uninstall leaves them.
- name: Create the directories of the plug-ins
  when: __kafka_worker.plugin_dirs | length > 0 and __kafka_with_storage | default(true)
  config_files:
    directories: [{path: "{{ item }}", owner: kafka_connect, group: kafka_connect, mode: "0750", loop: "{{ __kafka_worker.plugin_dirs }}"}]
    files: []

- name: Write the worker's secrets and settings
  cache: [__kafka_connect_declared, __kafka_connect_files]
  config_files:
    digest_key: "{{ lookup('kraftops.kafka.digest_key') }}"
    directories:
      - {path: /etc/kafka_connect}
      - {path: /etc/kafka_connect/secrets, group: kafka_connect, mode: "0750"}
      - {path: "/var/{{ item }}/kafka_connect", owner: kafka_connect, group: kafka_connect, mode: "0750", loop: [lib, log]}
      - {path: /var/cache/kafka_connect, owner: kafka_connect, group: kafka_connect}
    files:
      - loop: "{{ __kafka_connect_declared.files | list }}"
        path: "{{ item }}"
        content: "{{ __kafka_connect_declared.files[item] | string }}"
        group: kafka_connect
        mode: "0640"
        sensitive: true
      # This file is neither held nor rolled back, because Kafka accepts only the newest password.
      - {path: /etc/kafka_connect/login.properties, content: "# Ansible managed\n{{ __kafka_connect_files.login }}", group: kafka_connect, mode: "0640"}
      - {path: /etc/kafka_connect/worker.json, content: "{{ __kafka_connect_files.worker | string }}"}
      - {path: "/etc/kafka_connect/{{ __kafka_connect_files.log_file }}", content: "{{ __kafka_connect_files.log_config }}"}
      # The agent reloads this file by itself.
      - path: /etc/kafka_connect/jmx_exporter.yml
        content: "{{ lookup('ansible.builtin.file', role_path | dirname | dirname ~ '/templates/jmx/connect.yml', rstrip=False) }}"

# The cluster's authority also signs the certificates of applications, which must not control Connect.
- name: Issue or renew the certificate of the REST API
  kafka_certificates:
    folder: "{{ __kafka_worker.authority }}"
    cluster: connect
    names: ["{{ __kafka_worker.address }}"]
    certificates: [{path: /etc/kafka_connect/tls/worker.pem, name: worker, group: kafka_connect}]
    trust: /etc/kafka_connect/tls/trust.pem
    metrics: "{{ __kafka_connect_textfile_dir }}/kafka_connect_tls.prom"

# Existing files are replaced only in the worker's turn, so that an unplanned restart never loads untested ones.
- name: Write the files that the worker starts with
  stage: files
  cache: [__kafka_worker, __kafka_connect_files]
  config_files:
    digest_key: "{{ lookup('kraftops.kafka.digest_key') }}"
    files:
      - path: /etc/kafka_connect/connect.properties
        content: "# Ansible managed\n{{ __kafka_connect_files.properties }}"
        group: kafka_connect
        mode: "0640"
        hold: true
      - {path: /etc/kafka_connect/jvm.options, template: jvm.options.j2, group: kafka_connect, mode: "0640", hold: true}
      - {path: /etc/systemd/system/kafka_connect.service, template: kafka_connect.service.j2, hold: true}

- name: Run the probe
  systemd_units:
    units: [{name: kafka_connect_probe.timer}]
