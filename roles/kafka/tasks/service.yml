---
- name: Service | Record the first start
  kraftops.kafka.component:
    role: kafka
    stage: start

# Resets the count of restarts, and a start limit that was reached under an earlier unit or a user's drop-in.
- name: Service | Let systemd forget failed starts
  ansible.builtin.command: systemctl reset-failed kafka.service # noqa: command-instead-of-module (the module cannot do it)
  changed_when: false
  failed_when: false # systemd may not have loaded the unit yet
  when: __kafka_decision.started and not __kafka_running

- name: Service | Let a node whose broker is held back start as a controller
  kraftops.kafka.kafka_hold:
    state: "{{ 'controller' if __kafka_controller_address else 'stopped' }}"
  when: __kafka_held | bool

- name: Service | Set aside copies that have lost their oldest segments
  kraftops.kafka.kafka_cut_copies:
    node_id: "{{ __kafka_node.node_id }}"
    bootstrap: "{{ __kafka_cluster.bootstrap | reject('eq', __kafka_broker_address) | list }}"
  when:
    - __kafka_broker_address | length > 0 and __kafka_decision.started
    - not __kafka_running and not __kafka_held | bool and not __kafka_predecessor and not ansible_check_mode

- name: Service | Start Kafka
  ansible.builtin.systemd_service:
    name: kafka.service
    enabled: true
    state: "{{ omit if __kafka_stays_stopped | bool else 'started' }}"
    daemon_reload: "{{ __kafka_configured is changed or __kafka_loaded.state.unit.need_daemon_reload | default(false) }}"
  register: __kafka_started
  # A node that keeps restarting needs no command, but counts as started by this run, which waits for it below.
  changed_when: __kafka_started is changed or not (__kafka_running or __kafka_held | bool)
  # A node of another installation runs already, and changes its unit at its turn.
  when: not __kafka_predecessor and not (ansible_check_mode and __kafka_configured is changed)

# Skip running nodes that will be restarted: they may be unhealthy now, and the gate checks them at their turn.
- name: Service | Wait until the node is ready
  kraftops.kafka.kafka_node_ready:
    node_id: "{{ __kafka_node.node_id }}"
    controller: "{{ __kafka_controller_address }}"
    broker: "{{ '' if __kafka_held | bool else __kafka_broker_address }}"
    log: "{{ __kafka_node.app_log_dir }}/server.log"
    timeout: "{{ kafka_start_timeout }}"
    stall_timeout: "{{ kafka_start_stall_timeout }}"
  register: __kafka_ready
  when:
    - not __kafka_stays_stopped | bool
    - not __kafka_running or inventory_hostname not in __kafka_turns.first | default([]) + __kafka_turns.last | default([])

# The plan took it for stopped, so it has no turn. Only a new plan can restart it behind the gate.
- name: Service | Fail if the node has come up before its new files were in place
  kraftops.kafka.refuse:
    msg: >-
      Kafka on {{ inventory_hostname }} came up by itself during this run, so it may still use its earlier files and version. It was not stopped.
    next_steps: [{text: "Run again, which restarts the node if it needs that", playbook: again}]
  when: __kafka_loop_ended.spared | default(false) and not ansible_check_mode

- name: Repeat the elections that a broker with other directories has missed
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_start
    tasks_from: elect.yml
  when:
    - not __kafka_running and not __kafka_held | bool and __kafka_decision.first_start is not defined
    - __kafka_decision.has_former is defined or __kafka_decision.directories | length > 0

- name: Forget the directories that have left
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_start
    tasks_from: forget.yml
  when: __kafka_decision.has_former is defined and not __kafka_running and not __kafka_held | bool and not ansible_check_mode

# These only write metrics, so a failure does not end the run. With any_errors_fatal, one would run the rescue tasks on all hosts.
- name: Run the periodic probes, or record the failure
  any_errors_fatal: false
  block:
    - name: Service | Run the periodic probes
      kraftops.kafka.component:
        role: kafka
        stage: probes
  rescue:
    - name: Service | Record the failure
      ansible.builtin.set_fact:
        __kafka_exporters_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
