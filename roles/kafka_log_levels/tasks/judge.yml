---
# Stops before the first node is changed if any node could not apply its levels.
- name: Log levels | Evaluate the nodes
  ansible.builtin.set_fact:
    __kafka_levels_seen: "{{ __kafka_levels_found }}"
  run_once: true

- name: Log levels | Show what prevents the change
  kraftops.kafka.show_text:
    lines: "{{ __kafka_levels_seen.objections }}"
  run_once: true
  when: __kafka_levels_seen.objections | length > 0

- name: Log levels | Stop before anything is changed
  kraftops.kafka.refuse:
    msg: "{{ __kafka_levels_seen.objections | length }} problem(s) found, listed above. Nothing was changed."
    next_steps:
      - {text: "Correct the problems that are listed above, then run again", playbook: again}
  run_once: true
  when: __kafka_levels_seen.objections | length > 0

- name: Log levels | Stop when no host answers
  kraftops.kafka.refuse:
    msg: "{{ __kafka_levels_seen.skipped }}"
    next_steps: "{{ __kafka_levels_seen.next_steps }}"
  run_once: true
  when: __kafka_levels_seen.reached | length == 0
