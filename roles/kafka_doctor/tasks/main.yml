---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: doctor
    unless: __kafka_model

- name: Doctor | Check the options
  kraftops.kafka.option_check:
    model: "{{ __kafka_model }}"
    files:
      kafka_doctor_file: "{{ kafka_doctor_file }}"
      kafka_doctor_bundle: "{{ kafka_doctor_bundle }}"
  run_once: true

# A host that is down, frozen or full is a finding, and must not end the run.
- name: Doctor | Read
  ignore_errors: true # noqa: ignore-errors
  ignore_unreachable: true
  timeout: "{{ kafka_doctor_timeout }}"
  block:
    - name: Doctor | Read this host
      kraftops.kafka.host_info:
        directories: "{{ __preflight.directories }}"
        log_dir: "{{ __preflight.log_dir }}"
        ports: "{{ __preflight.ports }}"
        names: "{{ __preflight.names + __kafka_model.monitoring_nodes.values() | map(attribute='address') | list }}"
      vars:
        __preflight: "{{ __kafka_model | kraftops.kafka.preflight_questions(inventory_hostname) }}"
      register: __kafka_report
      when: inventory_hostname in groups.kafka

    - name: Doctor | Use the listeners that the nodes have
      ansible.builtin.set_fact:
        __kafka_model: "{{ __kafka_model | kraftops.kafka.current_model(hostvars) }}"
      run_once: true
      no_log: true

    - name: Doctor | Look for symptoms
      kraftops.kafka.kafka_symptom_info:
        questions: "{{ __kafka_model | kraftops.kafka.doctor_questions(inventory_hostname) }}"
        minutes: "{{ kafka_doctor_minutes }}"
        timeout: "{{ kafka_doctor_timeout }}"
        watch: "{{ kafka_doctor_watch_seconds }}"
        network_speed: "{{ node_exporter_network_speed | default({}) }}"
        prometheus_url: "{{ __kafka_doctor_prometheus if inventory_hostname in __kafka_model.monitoring_nodes else '' }}"
        sample_limit: "{{ prometheus_sample_limit | default(__kafka_defaults.prometheus_sample_limit) }}"
      vars:
        __kafka_doctor_prometheus: >-
          {{ 'https' if __kafka_model.monitoring_tls else 'http' }}://{{
             prometheus_bind_address | default(__kafka_defaults.prometheus_bind_address)
             | kraftops.kafka.endpoint(prometheus_port | default(__kafka_defaults.prometheus_port), local=true) }}
      register: __kafka_symptoms
      # After its own limit, it returns what it has.
      timeout: "{{ 2 * kafka_doctor_timeout | int + kafka_doctor_watch_seconds | int }}"
      when: __kafka_report is not unreachable and __kafka_report is not failed

    - name: Doctor | Choose the node that reads each cluster
      ansible.builtin.set_fact:
        __kafka_readers: "{{ __kafka_model | kraftops.kafka.doctor_readers(hostvars, ansible_play_hosts_all) }}"
      run_once: true

    - name: Doctor | Read partitions and consumer groups
      kraftops.kafka.kafka_state_info:
        nodes: >-
          {{ __kafka_model | kraftops.kafka.cluster_nodes(
               __kafka_model.nodes[inventory_hostname].cluster, unavailable=__kafka_readers[inventory_hostname]) }}
        pauses: "{{ (__kafka_model | kraftops.kafka.doctor_questions(inventory_hostname)).pauses }}"
        time_scale: "{{ __kafka_time_scale }}"
        timeout: "{{ kafka_doctor_timeout }}"
      register: __kafka_state
      # The module gives up silent brokers by itself. This limit is for a host that has frozen since the last task.
      timeout: "{{ 10 * kafka_doctor_timeout | int }}"
      when: inventory_hostname in __kafka_readers

    - name: Doctor | Choose whom to ask about partitions without a leader
      ansible.builtin.set_fact:
        __kafka_copy_questions: "{{ __kafka_model | kraftops.kafka.doctor_copies(hostvars, ansible_play_hosts_all) }}"
      run_once: true

    - name: Read the copies of those partitions
      ansible.builtin.include_tasks: copies.yml
      when: __kafka_copy_questions.partitions | length > 0

- name: Doctor | Show the findings
  kraftops.kafka.doctor_report:
    model: "{{ __kafka_model }}"
    minutes: "{{ kafka_doctor_minutes }}"
    thresholds: "{{ hostvars[__kafka_monitor].prometheus_alert_thresholds | default({}) }}"
    time_scale: "{{ __kafka_time_scale }}"
    filters: "{{ __kafka_lag_filters }}"
    runbook_url: "{{ hostvars[__kafka_monitor].prometheus_runbook_url | default(__kafka_defaults.prometheus_runbook_url) }}"
    path: "{{ kafka_doctor_file or 'kafka-doctor.json' }}"
  register: __kafka_doctor
  run_once: true

- name: Doctor | Fetch configuration, logs and metrics
  kraftops.kafka.kafka_bundle_fetch:
    questions: "{{ __kafka_model | kraftops.kafka.doctor_questions(inventory_hostname) }}"
    minutes: "{{ kafka_doctor_minutes }}"
    max_bytes: "{{ kafka_doctor_bundle_max_bytes | int // ansible_play_hosts_all | length }}"
  register: __kafka_bundle
  ignore_errors: true
  ignore_unreachable: true
  # It may wait for several slow exporters in turn.
  timeout: "{{ 4 * kafka_doctor_timeout | int }}"
  when: kafka_doctor_bundle | length > 0 and ('symptoms' in __kafka_symptoms or 'report' in __kafka_report)

- name: Doctor | Pack the bundle
  kraftops.kafka.doctor_bundle:
    report: "{{ __kafka_doctor.report }}"
    path: "{{ kafka_doctor_bundle }}"
  run_once: true
  when: kafka_doctor_bundle | length > 0

- name: Doctor | Fail if there is a problem
  ansible.builtin.fail:
    msg: "{{ __kafka_doctor.problem }}"
  run_once: true
  when: __kafka_doctor.problem | length > 0
