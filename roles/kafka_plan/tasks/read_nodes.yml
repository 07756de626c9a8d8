---
# Read the state of a node for the planner. Changes nothing.
- name: Plan | Read what the process has loaded
  kraftops.kafka.kafka_process_info:
    digest_key: "{{ __kafka_digest_key }}"
    unit: "{{ __kafka_predecessor.unit | default(omit) }}"
    secrets: "{{ __kafka_secret_names }}"
    named: "{{ inventory_hostname | kraftops.kafka.named_by(ansible_limit | default('')) }}"
  register: __kafka_loaded

# Kafka is asked with a library of this collection, which another installation does not have.
- name: Plan | Read the live configs of the node
  kraftops.kafka.kafka_config_info:
    address: "{{ __kafka_broker_address or __kafka_controller_address }}"
    node_id: "{{ __kafka_node.node_id }}"
    keys: >-
      {{ (__kafka_properties.keys() | list + __kafka_loaded.state.disk.properties.keys() | list
          + (__kafka_loaded.state.properties or {}).keys() | list) | unique }}
    secrets: "{{ __kafka_secret_names }}"
  register: __kafka_live
  when: __kafka_loaded.state.running and not __kafka_predecessor

- name: Plan | Read what a shorter retention would delete
  kraftops.kafka.kafka_retention_info:
    address: "{{ __kafka_broker_address }}"
    directories: "{{ __kafka_data_questions.directories }}"
    removed: "{{ __kafka_data_questions.removed }}"
    limits: "{{ __kafka_data_questions.limits }}"
  vars:
    __kafka_data_questions: >-
      {{ __kafka_properties | kraftops.kafka.data_questions(__kafka_loaded.state, __kafka_live.configs) }}
  register: __kafka_data
  when:
    - __kafka_broker_address | length > 0
    - __kafka_loaded.state.running and not __kafka_predecessor
    - __kafka_data_questions.removed | length + __kafka_data_questions.limits | length > 0
