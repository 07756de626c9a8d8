---
- name: Space | Read the disks
  kraftops.kafka.kafka_space_info:
    address: "{{ __kafka_broker_address or __kafka_controller_address }}"
    directories: "{{ __kafka_reserve_directories }}"
    reserve: "{{ kafka_disk_reserve | string }}"
    metadata_log_dir: "{{ __kafka_node.metadata_log_dir if __kafka_controller_address else '' }}"
  register: __kafka_space
  when: __kafka_decision.started

- name: Space | Plan
  ansible.builtin.set_fact:
    __kafka_space_planned: >-
      {{ __kafka_model | kraftops.kafka.space_plan(
           hostvars, __kafka_space_hosts, kafka_topics, kafka_free_space_share,
           lookup('kraftops.kafka.confirmed', 'kafka_confirm_data_loss', cluster=__kafka_cluster.name)) }}
  when: inventory_hostname == __kafka_space_hosts[0]

- name: Space | Show the plan
  kraftops.kafka.show_text:
    lines: "{{ __kafka_space_plan.lines }}"
  when: inventory_hostname == __kafka_space_hosts[0]

- name: Space | Fail if the plan is refused
  kraftops.kafka.refuse:
    msg: No space was freed (reasons above). Nothing was changed.
    next_steps: "{{ __kafka_space_plan.next_steps }}"
  when: inventory_hostname == __kafka_space_hosts[0] and __kafka_space_plan.next_steps | length > 0
