---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: free_space
    unless: __kafka_model

# A broker that started by itself would let the producers fill the reserve.
- name: Space | Hold the brokers back
  kraftops.kafka.kafka_hold:
    state: "{{ 'controller' if __kafka_controller_address else 'stopped' }}"
  register: __kafka_hold
  when: __kafka_space_stops | bool and __kafka_broker_address | length > 0

- name: Space | Stop Kafka
  kraftops.kafka.kafka_stop:
  when: __kafka_space_stops | bool

- name: Space | Delete the reserve
  kraftops.kafka.disk_reserve:
    directories: "{{ __kafka_space_plan.released[inventory_hostname] }}"
    size: "0"
  when: __kafka_space_stops | bool

- name: Start the controllers
  when: __kafka_space_stops | bool and __kafka_controller_address | length > 0
  block:
    - name: Space | Start the controller
      kraftops.kafka.kafka_restart:

    - name: Space | Wait until the quorum has a leader
      kraftops.kafka.kafka_node_ready:
        node_id: "{{ __kafka_node.node_id }}"
        controller: "{{ __kafka_controller_address }}"
        log: "{{ __kafka_node.app_log_dir }}/server.log"
        timeout: "{{ kafka_start_timeout }}"
        stall_timeout: "{{ kafka_start_stall_timeout }}"

- name: Space | Shorten the retention, and apply the brake
  kraftops.kafka.kafka_free_space:
    controllers: "{{ __kafka_cluster.controller_bootstrap }}"
    metadata_log_dir: "{{ __kafka_node.metadata_log_dir }}"
    brake: "{{ __kafka_space_plan.brakes }}"
    configs: "{{ __kafka_space_plan.configs }}"
  when: inventory_hostname == __kafka_space_plan.controller

- name: Start the brokers
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_start

- name: Space | Wait until Kafka has deleted old segments
  kraftops.kafka.kafka_space_info:
    address: "{{ __kafka_broker_address }}"
    directories: "{{ __kafka_node.log_dirs }}"
    share: "{{ __kafka_space_plan.share }}"
    reserve: "{{ kafka_disk_reserve | string }}"
    stall_timeout: "{{ kafka_free_space_stall_timeout }}"
  register: __kafka_space_freed
  failed_when: false # the next task fails with the way out
  when: __kafka_broker_address | length > 0 and __kafka_space_plan.brakes and __kafka_space_plan.share > 0

- name: Space | Fail if too little was freed
  kraftops.kafka.refuse:
    msg: "Too little space was freed: {{ __kafka_space_freed.msg }}. Kafka runs, but applications can still hardly write."
    next_steps:
      - text: >-
          Declare a shorter retention.ms in kafka_topics. Kafka deletes only whole segments whose messages have all expired, and none of
          a topic that is only compacted. Then run again
        playbook: again
      - text: Only if you accept the risk of a full disk, let the applications write now
        playbook: again
        variables: {kafka_free_space_share: "0"}
  when: __kafka_space_freed.msg is defined

- name: Space | Restore the reserve
  kraftops.kafka.disk_reserve:
    directories: "{{ __kafka_reserve_directories }}"
    size: "{{ kafka_disk_reserve | string }}"
    acknowledged: "{{ kafka_acknowledged_warnings | default([]) }}"

- name: Space | Lift the brake
  kraftops.kafka.kafka_free_space:
    controllers: "{{ __kafka_cluster.controller_bootstrap }}"
    metadata_log_dir: "{{ __kafka_node.metadata_log_dir }}"
    brake: false
    configs: "{{ __kafka_space_plan.restore }}"
  register: __kafka_space_lifted
  when: inventory_hostname == __kafka_space_plan.controller

- name: Space | Wait until the node is in every in-sync replica set and in the quorum
  kraftops.kafka.kafka_restart_gate:
    gate: after
    nodes: "{{ __kafka_cluster_nodes }}"
    targets: ["{{ inventory_hostname }}"]
    stall_timeout: "{{ kafka_free_space_stall_timeout }}"
  when: __kafka_space_stops | bool and __kafka_reaches_brokers | bool

- name: Space | Show the outcome
  kraftops.kafka.show_text:
    lines:
      - >-
        {{ __kafka_cluster.name }}: {{ 'Kafka runs, but brokers hold the brake until their disks are 5 points below kafka_disk_brake'
                                       if __kafka_space_lifted.holders else 'Kafka runs, and applications can write' }}.
  when: inventory_hostname == __kafka_space_plan.controller
