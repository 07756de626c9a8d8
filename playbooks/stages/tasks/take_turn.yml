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

        - name: Silence its alerts
          ansible.builtin.import_role:
            name: kraftops.kafka.kafka_roll
            tasks_from: silence.yml

        - name: Restart with the new files, or roll back
          block:
            - name: Restart
              ansible.builtin.import_role:
                name: kraftops.kafka.kafka
                tasks_from: restart.yml

            - name: Wait until the node is back
              ansible.builtin.import_role:
                name: kraftops.kafka.kafka_roll
                tasks_from: wait.yml

            - name: Check that clients can log in
              ansible.builtin.include_role:
                name: kraftops.kafka.kafka_roll
                tasks_from: canary.yml
              vars:
                __kafka_canary_gate: back
              when: __kafka_cluster.canary and 'broker' in __kafka_node.roles and not ansible_check_mode
          rescue:
            - name: Roll back
              ansible.builtin.import_role:
                name: kraftops.kafka.kafka
                tasks_from: rollback.yml

        - name: Forget the directories that have left
          ansible.builtin.include_role:
            name: kraftops.kafka.kafka_start
            tasks_from: forget.yml
          when: __kafka_decision.has_former is defined and not ansible_check_mode

        - name: Return its leaders
          ansible.builtin.import_role:
            name: kraftops.kafka.kafka_roll
            tasks_from: return_leaders.yml

        - name: Check that clients can write and read
          ansible.builtin.include_role:
            name: kraftops.kafka.kafka_roll
            tasks_from: canary.yml
          vars:
            __kafka_canary_gate: after
          when: __kafka_cluster.canary and not ansible_check_mode

        - name: End the silence
          ansible.builtin.import_role:
            name: kraftops.kafka.kafka_roll
            tasks_from: unsilence.yml

        - name: Remove its registration as a controller
          ansible.builtin.include_role:
            name: kraftops.kafka.kafka_roll
            tasks_from: unregister.yml
          vars:
            __kafka_former_controllers: ["{{ __kafka_node.node_id }}"]
          when: inventory_hostname in __kafka_plan.leaving_quorum

    - name: Report the turn
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_report
        tasks_from: turn.yml
  # No later play runs after a failed turn, so write the report and release the lock here.
  rescue:
    - name: End the silence
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: unsilence.yml

    - name: Release the lock
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_lock
        tasks_from: release.yml

    - name: Write the report
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_report
        tasks_from: write.yml

    - name: Turn | Stop the rolling restart
      kraftops.kafka.refuse:
        msg: "Rolling restart stopped at {{ inventory_hostname }} (details above). Run again to resume."
        next_steps: "{{ (__kafka_model | kraftops.kafka.run_report(hostvars, groups['kafka_checked'], stopped_at=inventory_hostname)).next_steps }}"
        again: "{{ 'site' if __kafka_new_authority is defined else '' }}"
