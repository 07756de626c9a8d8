---
- name: Disks | Move the replicas out of the directories that leave
  kraftops.kafka.kafka_directory_drain:
    address: "{{ __kafka_broker_address }}"
    node_id: "{{ __kafka_node.node_id }}"
    directories: "{{ __kafka_leaving_dirs }}"
    throttle: "{{ kafka_balance_throttle | default(omit) }}"
    stall_timeout: "{{ kafka_roll_stall_timeout }}"
  register: __kafka_drained
