---
# The cluster may still count a broker as in sync that has lost its messages. Which ones may start is known once there is a quorum.
- name: Recovery | Let combined nodes start as controllers only
  kraftops.kafka.kafka_hold:
    state: controller
  register: __kafka_hold
  when: inventory_hostname in __kafka_recovery.starting and 'broker' in __kafka_node.roles

- name: Recovery | Start Kafka on all controllers
  kraftops.kafka.kafka_restart:
  when: inventory_hostname in __kafka_recovery.starting

- name: Recovery | Wait until they have a leader
  kraftops.kafka.kafka_node_ready:
    node_id: "{{ __kafka_node.node_id }}"
    controller: "{{ __kafka_controller_address }}"
    broker: "{{ '' if inventory_hostname in __kafka_recovery.starting else __kafka_broker_address }}"
    log: "{{ __kafka_node.app_log_dir }}/server.log"
    timeout: "{{ kafka_start_timeout }}"
    stall_timeout: "{{ kafka_start_stall_timeout }}"
  when: inventory_hostname in __kafka_recovery.voters and not __kafka_recovery.bare

- name: Recovery | Show the outcome
  kraftops.kafka.show_text:
    lines: ["{{ __kafka_recovery_next if __kafka_recovery.bare else __kafka_recovery_done }}"]
  run_once: true

- name: Start the brokers of combined nodes
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_start
  when: __kafka_recovery.starting | intersect(__kafka_cluster.brokers) | length > 0 and not __kafka_recovery.bare
