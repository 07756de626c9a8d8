---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: status
    unless: __kafka_model

# The playbook status gets this from the preflight.
- name: Status | Read this node
  kraftops.kafka.kafka_node_info:
    directories: "{{ __kafka_data_directories }}"
    log_dir: "{{ __kafka_node.app_log_dir }}"
  register: __kafka_status_node
  ignore_unreachable: true

- name: Read the cluster
  ansible.builtin.import_tasks: read_cluster.yml
  when: inventory_hostname in __kafka_status_hosts.readers

- name: Show the clusters
  ansible.builtin.import_tasks: show.yml
