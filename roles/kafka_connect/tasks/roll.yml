---
- name: Restart this worker
  when: not __kafka_connect_checks | bool
  vars:
    __kafka_connect_stuck: >-
      {{ __kafka_connect_hosts | map('extract', hostvars) | selectattr('__kafka_connect_turn', 'defined')
         | selectattr('__kafka_connect_turn', 'ne', 'done') | map(attribute='inventory_hostname') | list }}
  block:
    - name: Connect | Stop after a failed turn
      ansible.builtin.fail:
        msg: The worker was not restarted, because the turn of {{ __kafka_connect_stuck | join(', ') }} has failed.
      when: __kafka_connect_stuck | length > 0

    - name: Renew the lock
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_lock
        tasks_from: renew.yml

    - name: Take the worker's turn
      ansible.builtin.include_tasks: turn.yml
  rescue:
    - name: Record the failure
      ansible.builtin.import_tasks: record_failure.yml
