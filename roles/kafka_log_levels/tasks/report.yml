---
- name: Log levels | Show the levels of the nodes
  kraftops.kafka.show_text:
    lines: "{{ __kafka_levels_found.lines }}"
  run_once: true

- name: Log levels | Fail if a requested restart did not happen
  kraftops.kafka.refuse:
    msg: >-
      kafka_log_levels_apply = restart is honoured only on the command line (-e kafka_log_levels_apply=restart). The levels were set live;
      no node was restarted.
    next_steps:
      - {text: To do a rolling restart of these nodes, playbook: again, variables: {kafka_log_levels_apply: restart}}
  run_once: true
  when:
    - __kafka_check.log_levels.apply == 'restart'
    - __kafka_turns is not defined

- name: Log levels | Fail if a node refused its levels
  kraftops.kafka.refuse:
    msg: "{{ __kafka_levels_undone }}"
    next_steps: "{{ __kafka_levels_found.next_steps }}"
  run_once: true
  when: __kafka_levels_undone | default('') | length > 0

- name: Log levels | Fail if nodes were skipped
  kraftops.kafka.refuse:
    msg: "{{ __kafka_levels_found.skipped | length }} node(s) were skipped, listed above. All other nodes have the requested levels."
    next_steps: "{{ __kafka_levels_found.next_steps }}"
  run_once: true
  when: __kafka_levels_found.skipped | length > 0
