---
# 4.x reloads its file a few seconds after a change, and drops levels that were set live; 3.9 never reloads it.
- name: Log levels | Read the levels back and correct them
  kraftops.kafka.kafka_log_levels:
    address: "{{ __kafka_broker_address or __kafka_controller_address }}"
    node_id: "{{ __kafka_node.node_id }}"
    path: "/etc/kafka/{{ __kafka_levels_config.file }}"
    content: "{{ __kafka_levels_config.content }}"
    declared: "{{ __kafka_levels_config.declared }}"
    await_reload: true
  register: __kafka_levels_verified
  failed_when: false
  ignore_unreachable: true
  when:
    - __kafka_levels_due
    # Until a node is taken over, the file may be that of the other installation.
    - __kafka_predecessor | length == 0 or (__kafka_turn_ready.cluster_id is defined and __kafka_turn_failed is not defined)

- name: Log levels | Show notes
  kraftops.kafka.show_text:
    lines: "{{ __kafka_levels_found.notes }}"
  run_once: true
  when: __kafka_levels_seen is not defined and __kafka_levels_found.notes | length > 0

# The report at the end fails, so that the later stages still run.
- name: Log levels | Record nodes that refused
  ansible.builtin.set_fact:
    __kafka_levels_undone: "{{ __kafka_levels_found.stopped }}"
  run_once: true
  when: __kafka_levels_due
