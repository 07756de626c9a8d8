---
# One node's step in a change of log levels. Temporary levels leave the log configuration on the host unchanged. The playbook evaluates
# refusals over all nodes.
- name: Log levels | Set the levels and read them back
  kraftops.kafka.kafka_log_levels:
    address: "{{ __kafka_broker_address or __kafka_controller_address }}"
    node_id: "{{ __kafka_node.node_id }}"
    path: "/etc/kafka/{{ __kafka_levels_config.file }}"
    content: "{{ __kafka_levels_temporary | ternary(omit, __kafka_levels_config.content) }}"
    declared: "{{ __kafka_levels_temporary | ternary(omit, __kafka_levels_config.declared) }}"
    temporary: "{{ __kafka_levels_temporary | ternary(__kafka_check.log_levels.override, omit) }}"
    ttl: "{{ __kafka_check.log_levels.ttl }}"
  register: __kafka_levels
  failed_when: false
  ignore_unreachable: true

- name: Log levels | Fail if a node refuses
  kraftops.kafka.refuse:
    msg: "{{ __kafka_levels_found.stopped }}"
    next_steps: "{{ __kafka_levels_found.next_steps }}"
  run_once: true
  when: __kafka_levels_found.stopped | length > 0
