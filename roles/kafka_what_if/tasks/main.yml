---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: what_if
    unless: __kafka_model

- name: What if | Check the question
  kraftops.kafka.option_check:
    model: "{{ __kafka_model }}"
    files: {kafka_what_if_file: "{{ kafka_what_if_file }}"}
    lost_hosts: "{{ kafka_what_if_hosts }}"
    lost_racks: "{{ kafka_what_if_rack }}"
  run_once: true

# The answer needs only one broker.
- name: What if | Read
  ignore_errors: true # noqa: ignore-errors
  ignore_unreachable: true
  timeout: "{{ kafka_doctor_timeout | default(__kafka_defaults.kafka_doctor_timeout) }}"
  block:
    - name: What if | Read this host
      kraftops.kafka.host_info:
      register: __kafka_report

    - name: What if | Use the listeners that the nodes have, and choose the node that reads each cluster
      ansible.builtin.set_fact:
        __kafka_model: "{{ __kafka_model | kraftops.kafka.current_model(hostvars) }}"
        __kafka_readers: "{{ __kafka_model | kraftops.kafka.doctor_readers(hostvars, ansible_play_hosts_all) }}"
      run_once: true
      no_log: true

    - name: What if | Read partitions and consumer groups
      kraftops.kafka.kafka_state_info:
        nodes: >-
          {{ __kafka_model | kraftops.kafka.cluster_nodes(
               __kafka_model.nodes[inventory_hostname].cluster, unavailable=__kafka_readers[inventory_hostname]) }}
        positions: false
      register: __kafka_state
      when: inventory_hostname in __kafka_readers

- name: What if | Show the answers
  kraftops.kafka.what_if_report:
    model: "{{ __kafka_model }}"
    lost_hosts: "{{ kafka_what_if_hosts }}"
    lost_racks: "{{ kafka_what_if_rack }}"
    path: "{{ kafka_what_if_file }}"
  run_once: true
