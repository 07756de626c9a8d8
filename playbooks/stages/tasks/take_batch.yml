---
# The turn of the brokers in __kafka_batch. Each broker notes how far it has come, and the last tasks stop the run unless all are done.
# any_errors_fatal cannot do that: from ansible-core 2.17 on, it would roll back the healthy brokers too.

# Ansible goes on with the next batch unless it counts exactly as many failures as the previous one had hosts.
- name: Batch | Fail if an earlier batch has failed
  ansible.builtin.fail:
    msg: An earlier batch has failed (details above). No further batch was started.
  run_once: true
  when: __kafka_turns.together | kraftops.kafka.unfinished_hosts(hostvars, 'done') | length > 0

- name: Batch | Begin the turn
  ansible.builtin.set_fact:
    __kafka_progress: {state: begun}

- name: Prepare the turn
  block:
    - name: Renew the lock
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_lock
        tasks_from: renew.yml
      when: inventory_hostname == ansible_play_batch[0]

    - name: Pass the gate
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: gate.yml

    - name: Check that clients can spare the node
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: canary.yml
      vars:
        __kafka_canary_gate: before
      when: __kafka_cluster.canary and not ansible_check_mode

    - name: Batch | Note that the broker is ready
      ansible.builtin.set_fact:
        __kafka_progress: {state: ready}
  rescue:
    - name: Batch | Note that the broker cannot restart
      ansible.builtin.set_fact:
        __kafka_progress: {state: failed}

- name: Check the batch as a whole
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_roll
    tasks_from: check_batch.yml
  run_once: true
  when: __kafka_batch | kraftops.kafka.unfinished_hosts(hostvars, 'ready') | length == 0

- name: Restart the brokers
  block:
    - name: Restart the broker
      ansible.builtin.include_tasks: restart_node.yml
      when: inventory_hostname in __kafka_batch_verdict.now | default([])
  rescue:
    - name: Batch | Note that the restart has failed
      ansible.builtin.set_fact:
        __kafka_progress: {state: failed}

    - name: End the silence
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: unsilence.yml

- name: Batch | End the turn
  ansible.builtin.set_fact:
    __kafka_progress: {state: done}
  when: __kafka_progress.state == 'ready'

- name: Report the turn
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_report
    tasks_from: turn.yml
  when: inventory_hostname in __kafka_batch_verdict.now | default([])

- name: Stop if the turn of any broker has failed
  ansible.builtin.include_tasks: stop_roll.yml
  vars:
    __kafka_stopped_at: "{{ __kafka_batch | kraftops.kafka.unfinished_hosts(hostvars, 'done') }}"
  run_once: true
  when: __kafka_stopped_at | length > 0
