---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: status
    unless: __kafka_model

- name: Status | Read this node
  kraftops.kafka.kafka_node_info:
    directories: "{{ __kafka_data_directories }}"
    log_dir: "{{ __kafka_node.app_log_dir }}"
  register: __kafka_status_node
  ignore_unreachable: true

- name: Status | Group the nodes that answered
  ansible.builtin.group_by:
    key: kafka_status_answered
  changed_when: false
  when: "'status' in __kafka_status_node"

- name: Status | Read the state of the cluster from one of its nodes, a broker if possible
  kraftops.kafka.kafka_cluster_info:
    nodes: >-
      {{ __kafka_model | kraftops.kafka.cluster_nodes(
           __kafka_node.cluster, unavailable=__kafka_cluster.nodes | difference(__kafka_status_hosts)) }}
  register: __kafka_status_cluster
  ignore_unreachable: true
  when: >-
    inventory_hostname ==
    ((__kafka_cluster.brokers + __kafka_cluster.controllers) | select('in', __kafka_status_hosts) | list + [''])[0]

- name: Status | Show
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.cluster_status(hostvars, ansible_play_hosts_all)).lines }}"
  run_once: true
