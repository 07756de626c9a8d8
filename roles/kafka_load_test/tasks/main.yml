---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: load_test
    unless: __kafka_model

- name: Load test | Note the options
  ansible.builtin.set_fact:
    __kafka_load_options:
      seconds: "{{ kafka_load_test_seconds }}"
      max_bytes: "{{ kafka_load_test_max_bytes }}"
      message_bytes: "{{ kafka_load_test_message_bytes }}"
      producers: "{{ kafka_load_test_producers }}"
      confirmed: "{{ lookup('kraftops.kafka.confirmed', 'kafka_confirm_load_test', cluster=__kafka_cluster.name) }}"

# The plan names the hosts that fail here, all at once.
- name: Load test | Prepare
  when: inventory_hostname in groups['kafka_reached'] | default([]) and not __kafka_node.maintenance
  ignore_unreachable: true
  block:
    - name: Clean up after an earlier test
      ansible.builtin.import_tasks: clean.yml

    - name: Load test | Read health, free space and traffic
      kraftops.kafka.kafka_load_test:
        step: survey
        nodes: "{{ __kafka_load_nodes }}"
        node_id: "{{ __kafka_node.node_id }}"
        jmx_port: "{{ __kafka_node.jmx_exporter_port }}"
      register: __kafka_load_survey
      failed_when: false

- name: Load test | Plan
  ansible.builtin.set_fact:
    __kafka_load_plan: "{{ __kafka_model | kraftops.kafka.load_test_plan(hostvars, ansible_play_hosts_all) }}"
  run_once: true

- name: Load test | Stop if a cluster must not be tested
  kraftops.kafka.refuse:
    msg: "{{ (__kafka_load_plan.refusals + ['No test was started.']) | join('\n') }}"
    next_steps: "{{ __kafka_load_plan.next_steps }}"
  run_once: true
  any_errors_fatal: true
  when: __kafka_load_plan.refusals | length > 0

- name: Load test | Show the plan
  kraftops.kafka.show_text:
    lines: "{{ __kafka_load_plan.lines + (['Check mode starts no test.'] if ansible_check_mode else []) }}"
  run_once: true

- name: Measure and report
  ansible.builtin.import_tasks: measure.yml
  when: not ansible_check_mode
