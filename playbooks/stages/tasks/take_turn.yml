---
# One node's turn in a rolling restart. If the node does not come back healthy with its new files, the previous ones are restored and the
# run stops.
- name: Add directories before others leave
  ansible.builtin.include_tasks: add_directories.yml
  when:
    - __kafka_plan.disks[inventory_hostname].kept_meanwhile | default([]) | length > 0
    - __kafka_declared_model is not defined and not ansible_check_mode

- name: Take the turn
  when: not (ansible_check_mode and __kafka_predecessor) # the hosts do not have the library for the safety checks yet
  block:
    - name: Renew the lock
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_lock
        tasks_from: renew.yml

    - name: Empty the directories that leave
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: drain.yml
      when: __kafka_drains | bool

    - name: Give up the vote
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: leave_quorum.yml
      when: inventory_hostname in __kafka_plan.leaving_quorum

    - name: Pass the gate
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: gate.yml

    - name: Restart the node
      when: __kafka_deferred is skipped
      block:
        - name: Check that clients can spare the node
          ansible.builtin.include_role:
            name: kraftops.kafka.kafka_roll
            tasks_from: canary.yml
          vars:
            __kafka_canary_gate: before
          when: __kafka_cluster.canary and not ansible_check_mode

        - name: Move the replicas that those directories have got meanwhile
          ansible.builtin.include_role:
            name: kraftops.kafka.kafka_roll
            tasks_from: drain.yml
          when: __kafka_drains | bool

        - name: Check its own copies
          ansible.builtin.include_role:
            name: kraftops.kafka.kafka_roll
            tasks_from: copies.yml
          when:
            - __kafka_broker_address | length > 0 and not __kafka_predecessor and not ansible_check_mode
            - __kafka_disks | length > 0 or __kafka_gate_before.offline | default(0) > 0

        - name: Restart it
          ansible.builtin.import_tasks: restart_node.yml

    - name: Report the turn
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_report
        tasks_from: turn.yml
  rescue:
    - name: End the silence
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: unsilence.yml

    - name: Stop the rolling restart
      ansible.builtin.import_tasks: stop_roll.yml
      vars:
        __kafka_stopped_at: ["{{ inventory_hostname }}"]
