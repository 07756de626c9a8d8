---
# A combined node gives up its vote before it restarts as a broker. Until then, and after a rollback, it follows the quorum as an observer.
- name: Leave | Take the node out of the quorum
  kraftops.kafka.kafka_quorum_voter:
    nodes: "{{ __kafka_cluster_nodes }}"
    node_id: "{{ __kafka_node.node_id }}"
    state: absent
  register: __kafka_vote_removed

# If it was the active controller, the others elect a new one now.
- name: Leave | Wait until the node follows the active controller
  kraftops.kafka.kafka_node_ready:
    node_id: "{{ __kafka_node.node_id }}"
    broker: "{{ __kafka_broker_address }}"
    log: "{{ __kafka_node.app_log_dir }}/server.log"
    timeout: "{{ kafka_start_timeout }}"
    stall_timeout: "{{ kafka_start_stall_timeout }}"
  when: __kafka_vote_removed.changed and not ansible_check_mode # noqa: no-handler (the gate must come after it)
