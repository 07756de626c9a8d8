---
- name: Install | Install the exporter
  kraftops.kafka.artifact_install:
    component: "{{ __kafka_exporter_program.component }}"
    version: "{{ __kafka_exporter_program.version }}"
    source: "{{ __kafka_exporter_artifacts }}"
    catalogue: "{{ __kafka_exporter_catalogue }}"

- name: Install | Install the libraries that klag-exporter needs
  kraftops.kafka.system_packages:
    name: "{{ __kafka_exporter_program.packages }}"
    cache_valid_time: 86400
  when: __kafka_exporter_program.packages | length > 0

# An existing user that the preflight found is left unchanged.
- name: Install | Create its user
  ansible.builtin.user:
    name: kafka_exporter
    system: true
    create_home: false
    home: /nonexistent
    shell: /usr/sbin/nologin
  when: "'kafka_exporter' not in ((__kafka_monitoring_report | default({})).report.users | default({}))"
