---
# The steps that set up node_exporter. They are not Ansible tasks: see "Steps" in docs/architecture.md.

- name: Warn about a service that is no longer managed
  when: not node_exporter_install | bool
  leftovers:
    warning: unmanaged_service
    glob: /etc/systemd/system/node_exporter.service
    pattern: ^ExecStart=/opt/node_exporter/node_exporter-
    msg: >-
      node_exporter_install is false, but the exporter in /opt/node_exporter stays installed, and is no longer updated.
      To remove it, run `systemctl disable --now node_exporter` and delete /etc/systemd/system/node_exporter.service.

- name: Warn about metrics that are left behind
  when: node_exporter_install | bool
  leftovers:
    glob: /etc/systemd/system/node_exporter.service
    pattern: --collector.textfile.directory=([^"\s]+)
    declared: ["{{ node_exporter_textfile_dir }}"]
    msg: >-
      node_exporter_textfile_dir is now {{ node_exporter_textfile_dir }}, but the old files with metrics stay in <found>.
      Point your own jobs to the new directory, and delete the old files after the run.

- when: node_exporter_install | bool
  block:
    - name: Install node_exporter
      artifact_install: {component: node_exporter, version: "{{ node_exporter_version }}"}

    - name: Create the user node_exporter
      account: {name: node_exporter}

# The role host creates this user too, but a custom play may not have run that role.
- name: Create the user kafka
  when: __node_exporter_node | length > 0
  account: {name: kafka, uid: "{{ __node_exporter_node.kafka_uid }}", gid: "{{ __node_exporter_node.kafka_gid }}"}

# On a host that is only monitored, the folder of an existing node_exporter keeps its owner and mode.
- name: Write node_exporter's unit
  when: node_exporter_install | bool or not __node_exporter_external
  config_files:
    directories:
      # With an existing node_exporter, the parent may be the home of another program, such as /var/lib/prometheus.
      - {path: "{{ node_exporter_textfile_dir | dirname }}", when: node_exporter_install | bool}
      # The commands on a Kafka host write their metrics here, as the user kafka.
      - {path: "{{ node_exporter_textfile_dir }}", mode: "0775", group: "{{ 'kafka' if __node_exporter_node else 'root' }}"}
    files:
      - {path: /etc/systemd/system/node_exporter.service, template: node_exporter.service.j2, when: node_exporter_install | bool}

- name: Write metrics about Kafka's directories
  host_metrics:
    path: "{{ node_exporter_textfile_dir }}/kafka.prom"
    log_dirs: "{{ __node_exporter_log_dirs }}"
    network_speed: "{{ node_exporter_network_speed }}"

- name: Run node_exporter
  stage: service
  when: node_exporter_install | bool and not __node_exporter_waits | default(false) | bool
  systemd_units:
    units:
      - name: node_exporter.service
        files: ["{{ __node_exporter_binary }}"]
        ready_url: >-
          {{ 'https' if __kafka_model.monitoring_tls else 'http' }}://{{
             node_exporter_bind_address | kraftops.kafka.endpoint(node_exporter_port, local=true) }}/metrics
