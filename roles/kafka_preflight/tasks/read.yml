---
- name: Preflight | Read this host
  kraftops.kafka.host_info:
    questions: "{{ __kafka_model | kraftops.kafka.preflight_questions(inventory_hostname) }}"
    roles: "{{ 'kafka' | kraftops.kafka.tagged_components(ansible_run_tags, ansible_skip_tags) if __kafka_take_over | default(false) else [] }}"
    java_home: "{{ kafka_java_home | default('') }}"
    status: "{{ __kafka_with_status | default(false) }}"
  register: __kafka_report
  ignore_unreachable: true
