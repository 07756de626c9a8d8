---
- name: Load test | Time a flush on the controllers
  kraftops.kafka.kafka_load_test:
    step: flush
    nodes: "{{ __kafka_load_nodes }}"
    node_id: "{{ __kafka_node.node_id }}"
    directory: "{{ __kafka_node.metadata_log_dir }}"
  register: __kafka_load_flush
  ignore_unreachable: true
  failed_when: false
  when: "'controller' in __kafka_node.roles"

# The report names the hosts that fail here.
- name: Load test | Load the brokers
  when: inventory_hostname in __kafka_load_plan.jobs
  ignore_unreachable: true
  block:
    - name: Load test | Copy the program for the rounds
      kraftops.kafka.config_files:
        directories: "{{ __kafka_load_library.directories }}"
        files: "{{ __kafka_load_library.files + [{'path': __kafka_load_folder ~ '/round', 'content': lookup('ansible.builtin.file', 'round')}] }}"
      vars:
        __kafka_load_library: "{{ lookup('kraftops.kafka.host_library', role_path ~ '/files/round', directory=__kafka_load_folder) }}"
      diff: false

    - name: Measure the cluster
      ansible.builtin.include_tasks: round.yml
      vars: {__kafka_load_round: replicated}

    - name: Measure each broker without followers
      ansible.builtin.include_tasks: round.yml
      vars: {__kafka_load_round: alone}
      when: __kafka_load_goes_on | bool

    - name: Measure the latency
      ansible.builtin.include_tasks: round.yml
      vars: {__kafka_load_round: latency}
      when: __kafka_load_goes_on | bool

    - name: Clean up
      ansible.builtin.import_tasks: clean.yml

- name: Load test | Evaluate
  ansible.builtin.set_fact:
    __kafka_load_report: "{{ __kafka_model | kraftops.kafka.load_test_report(hostvars, ansible_play_hosts_all) }}"
  run_once: true

- name: Load test | Show the report
  kraftops.kafka.show_text:
    lines: "{{ __kafka_load_report.lines }}"
  run_once: true

- name: Load test | Write the report as JSON
  kraftops.kafka.json_document:
    path: "{{ kafka_load_test_file }}"
    content: {format: 1, clusters: "{{ __kafka_load_report.clusters }}", failures: "{{ __kafka_load_report.failures }}"}
  run_once: true
  when: kafka_load_test_file | length > 0

- name: Load test | Fail if a test has stopped
  kraftops.kafka.refuse:
    msg: "{{ __kafka_load_report.failures | join('\n') }}"
    next_steps:
      - {text: To find out what is wrong with the cluster, playbook: doctor}
  run_once: true
  any_errors_fatal: true
  when: __kafka_load_report.failures | length > 0
