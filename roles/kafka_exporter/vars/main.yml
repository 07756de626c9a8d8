---
# By the full path, because the comparison of a host uses these variables outside this role.
__kafka_exporter_templates: "{{ role_path }}/../kafka_exporter/templates"
__kafka_exporter_artifacts: "{{ kafka_artifacts | default('official') }}"
__kafka_exporter_catalogue: "{{ kafka_artifacts_catalogue | default({}) }}"
__kafka_exporter_programs:
  danielqsj:
    component: kafka_exporter
    version: "{{ kafka_exporter_version }}"
    binary: "/opt/kafka_exporter/kafka_exporter-{{ kafka_exporter_version }}/kafka_exporter"
    packages: []
    ready: /healthz  # served only once it has reached a broker
  klag-exporter:
    component: klag_exporter
    version: "{{ kafka_exporter_klag_version }}"
    binary: "/opt/klag_exporter/klag_exporter-{{ kafka_exporter_klag_version }}/klag-exporter"
    packages: [curl, openssl, libsasl2-2, zlib1g]
    ready: /  # it keeps running without a broker
__kafka_exporter_program: "{{ __kafka_exporter_programs[kafka_exporter_implementation] }}"
# Each exporter reports a whole cluster, so only one monitoring host runs it; a second one would double the load and every sum.
__kafka_exporter_here: "{{ inventory_hostname == __kafka_model.monitoring | first }}"
__kafka_exporter_everywhere: "{{ '::' if ':' in __kafka_model.monitoring_nodes[inventory_hostname].address else '0.0.0.0' }}"
__kafka_exporter_address: "{{ '127.0.0.1' if __kafka_model.lag_exporter_local else kafka_exporter_bind_address }}"
__kafka_exporter_bound: >-
  {{ __kafka_exporter_everywhere if __kafka_exporter_address in ['', '0.0.0.0'] else __kafka_exporter_address }}
__kafka_exporter_klag_host: "{{ __kafka_exporter_bound | kraftops.kafka.endpoint(kafka_exporter_port) | regex_replace(':[0-9]+$', '') }}"
__kafka_exporter_files: "{{ lookup('kraftops.kafka.template_text', __kafka_exporter_templates ~ '/files.yml.j2') | from_yaml }}"
__kafka_exporter_certificates: "{{ lookup('kraftops.kafka.template_text', __kafka_exporter_templates ~ '/certificates.yml.j2') | from_yaml }}"
__kafka_exporter_checks: "{{ [{'name': 'kafka_exporter_check.timer'}] if kafka_exporter_implementation == 'klag-exporter' else [] }}"
__kafka_exporter_units: "{{ lookup('kraftops.kafka.template_text', __kafka_exporter_templates ~ '/units.yml.j2') | from_yaml }}"

# What the tasks of this role set up, for component_info.
__kafka_exporter_steps: "{{ __kafka_exporter_own_steps + __kafka_exporter_certificates if __kafka_exporter_here else [] }}"
__kafka_exporter_own_steps:
  - artifact_install:
      component: "{{ __kafka_exporter_program.component }}"
      version: "{{ __kafka_exporter_program.version }}"
      source: "{{ __kafka_exporter_artifacts }}"
      catalogue: "{{ __kafka_exporter_catalogue }}"
  - apt: {name: "{{ __kafka_exporter_program.packages }}"}
  - account: {name: kafka_exporter}
  - config_files:
      directories: [{path: /etc/kafka_exporter}]
      files: "{{ __kafka_exporter_files }}"
      absent_globs: ["/etc/kafka_exporter/*.toml"]
  - systemd_units: {units: "{{ __kafka_exporter_units }}", gone: "kafka_exporter-*.service"}
  - systemd_units: {units: "{{ __kafka_exporter_checks }}", gone: kafka_exporter_check.timer}
