---
# Two tasks, so that all brokers write at the same time even if Ansible has fewer forks.
- name: Load test | Start the round {{ __kafka_load_round }}
  kraftops.kafka.kafka_load_test:
    step: start
    nodes: "{{ __kafka_load_nodes }}"
    node_id: "{{ __kafka_node.node_id }}"
    job: "{{ __kafka_load_plan.jobs[inventory_hostname] }}"
    round: "{{ __kafka_load_round }}"
    network_speed: "{{ node_exporter_network_speed | default({}) }}"
  register: __kafka_load_started
  failed_when: false

- name: Load test | Wait for the round {{ __kafka_load_round }}
  kraftops.kafka.kafka_load_test:
    step: finish
    nodes: "{{ __kafka_load_nodes }}"
    node_id: "{{ __kafka_node.node_id }}"
  register: __kafka_load_rounds
  failed_when: false
