---
# What only some nodes are asked.
- name: Plan | Read what a shorter retention would delete
  kraftops.kafka.kafka_retention_info:
    address: "{{ __kafka_broker_address }}"
    directories: "{{ __kafka_data_questions.directories }}"
    removed: "{{ __kafka_data_questions.removed }}"
    limits: "{{ __kafka_data_questions.limits }}"
  register: __kafka_data
  when: __kafka_asks_data | bool

- name: Read the state of the cluster
  ansible.builtin.include_tasks: read_cluster.yml
  when: inventory_hostname == __kafka_observer
