---
# Read the state of a node for the planner. Changes nothing.
- name: Plan | Read what the process has loaded, and its live configs
  kraftops.kafka.kafka_process_info:
    digest_key: "{{ __kafka_digest_key }}"
    unit: "{{ __kafka_predecessor.unit | default(omit) }}"
    secrets: "{{ __kafka_secret_names }}"
    named: "{{ inventory_hostname | kraftops.kafka.named_by(ansible_limit | default('')) }}"
    # Kafka is asked with a library of this collection, which another installation does not have.
    address: "{{ '' if __kafka_predecessor else __kafka_broker_address or __kafka_controller_address }}"
    node_id: "{{ __kafka_node.node_id }}"
    keys: "{{ __kafka_properties.keys() | list }}"
  register: __kafka_loaded
