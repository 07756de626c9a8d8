---
# Note on each node that its restart was requested, or with __kafka_request_state absent that the request is complete. A run that was
# killed, or limited by kafka_roll_max_nodes, leaves the notes, so that the next one skips the nodes that have had their turn.
- name: Note the requested restart
  hosts: >-
    {{ groups['kafka_checked'] | default([])
       if __kafka_request | default(lookup('kraftops.kafka.confirmed', 'kafka_restart_all')) in ['restart', 'reboot', true] else [] }}
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Request | Note whether the restart is still open
      kraftops.kafka.kafka_restart_request:
        kind: "{{ __kafka_request | default('restart') }}"
        state: "{{ __kafka_request_state | default('present') }}"
        named: "{{ inventory_hostname | kraftops.kafka.named_by(ansible_limit | default('')) }}"
      # Notes of the run, like its lock.
      changed_when: false
      when:
        - not ansible_check_mode
        - __kafka_request_state is not defined or __kafka_turns.pending | length == 0
