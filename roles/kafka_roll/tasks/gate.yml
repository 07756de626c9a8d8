---
# Playbooks that only restart install nothing else, but the files of the turn name these folders, and Java ignores a missing one.
- name: Gate | Install the plug-ins that the node will load
  kraftops.kafka.component:
    role: kafka
    stage: plugins
  when: __kafka_node.plugins | length > 0 or __kafka_node.plugin_dirs | length > 0

- name: Gate | Wait for the node's log recovery
  kraftops.kafka.kafka_node_ready:
    only_recovery: true
    node_id: "{{ __kafka_node.node_id }}"
    controller: "{{ __kafka_controller_address }}"
    broker: "{{ __kafka_broker_address }}"
    log: "{{ __kafka_node.app_log_dir }}/server.log"
    timeout: "{{ kafka_start_timeout }}"
    stall_timeout: "{{ kafka_start_stall_timeout }}"
  register: __kafka_recovery

- name: Gate | Wait until the cluster can spare the node
  kraftops.kafka.kafka_restart_gate:
    gate: before
    nodes: "{{ __kafka_cluster_nodes }}"
    targets: ["{{ inventory_hostname }}"]
    recovering: "{{ __kafka_recovery.recovering }}"
    strict: "{{ kafka_roll_strict }}"
    unsafe_topics: "{{ kafka_roll_unsafe_topics }}"
    stall_timeout: "{{ kafka_roll_stall_timeout }}"
  delegate_to: "{{ __kafka_gate_host }}"
  register: __kafka_gate_before

- name: Check that the node can start again
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka
    tasks_from: check_start.yml
  when: not ansible_check_mode # the set-up has then installed nothing

- name: Gate | Load the keys of the token issuer, as the node will at its start
  kraftops.kafka.kafka_oauth_check:
    sources: "{{ __kafka_oauth.sources }}"
  when: not ansible_check_mode and __kafka_oauth.sources | length > 0 # in check mode, their files may not have been written

# An election interrupts the whole cluster briefly. A controller that leads at its turn became active after the order was planned.
- name: Gate | Defer a controller that has become the active one
  ansible.builtin.add_host:
    name: "{{ inventory_hostname }}"
    groups: [kafka_roll_deferred]
  register: __kafka_deferred
  changed_when: false
  when:
    - inventory_hostname in __kafka_turns.may_defer
    - __kafka_disks.kept_meanwhile | default([]) | length == 0 # its two turns belong together
    - inventory_hostname not in groups['kafka_roll_deferred'] | default([])
    - __kafka_gate_before.leader_id == __kafka_node.node_id
