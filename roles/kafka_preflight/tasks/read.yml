---
- name: Preflight | Read this host
  kraftops.kafka.host_info:
    directories: "{{ __preflight.directories }}"
    log_dir: "{{ __preflight.log_dir }}"
    ports: "{{ __preflight.ports }}"
    plaintext_port: "{{ __preflight.plaintext_port }}"
    names: "{{ __preflight.names }}"
    users: "{{ __preflight.users }}"
    tls_dir: "{{ __preflight.tls_dir }}"
    certificates: "{{ __preflight.certificates }}"
    listener_certificates: "{{ __preflight.listener_certificates }}"
    system: "{{ __preflight.system }}"
    sources: "{{ __preflight.sources }}"
    roles: "{{ 'kafka' | kraftops.kafka.tagged_components(ansible_run_tags, ansible_skip_tags) if __kafka_take_over | default(false) else [] }}"
    java_home: "{{ kafka_java_home | default('') }}"
    java_options: "{{ __preflight.java_options }}"
    status: "{{ __kafka_with_status | default(false) }}"
  vars:
    __preflight: "{{ __kafka_model | kraftops.kafka.preflight_questions(inventory_hostname) }}"
  register: __kafka_report
  ignore_unreachable: true
