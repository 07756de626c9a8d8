---
- name: Start | Check the files that the start needs
  kraftops.kafka.kafka_start_info:
  register: __kafka_start_files
  when: __kafka_controller_address | length > 0

- name: Start | Fail if the controller could not start again
  kraftops.kafka.refuse:
    msg: >-
      Kafka on {{ inventory_hostname }} was not stopped, because it could not start again: {{ __kafka_start_files.problems | join('; ') }}.
    next_steps: [{text: "Restore your own files among these, or remove the settings that name them. Then set the node up", playbook: site}]
  when: __kafka_start_files.problems | default([]) | length > 0

- name: Start | Stop the node, if it runs as a controller
  kraftops.kafka.kafka_stop:

- name: Start | Let Kafka know that copies are short
  kraftops.kafka.kafka_directories:
    stage: stopped
    unclean: true
  when: inventory_hostname in __kafka_round.unclean

- name: Start | Set aside copies that have lost their oldest segments
  kraftops.kafka.kafka_cut_copies:
    node_id: "{{ __kafka_node.node_id }}"
    bootstrap: "{{ __kafka_cluster.bootstrap | reject('eq', __kafka_broker_address) | list }}"

- name: Start | Release the broker
  kraftops.kafka.kafka_hold:
    state: released
  register: __kafka_hold

- name: Start | Start Kafka
  kraftops.kafka.kafka_restart:
  register: __kafka_started

- name: Start | Wait until the node is ready
  kraftops.kafka.kafka_node_ready:
    node_id: "{{ __kafka_node.node_id }}"
    controller: "{{ __kafka_controller_address }}"
    broker: "{{ __kafka_broker_address }}"
    log: "{{ __kafka_node.app_log_dir }}/server.log"
    timeout: "{{ kafka_start_timeout }}"
    stall_timeout: "{{ kafka_start_stall_timeout }}"
  register: __kafka_ready

- name: Repeat the elections that it has missed
  ansible.builtin.import_tasks: elect.yml

- name: Forget the directories that have left
  ansible.builtin.import_tasks: forget.yml
