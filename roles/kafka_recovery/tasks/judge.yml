---
# No host is contacted here.
- name: Recovery | Plan
  ansible.builtin.set_fact:
    __kafka_recovery: "{{ __kafka_model | kraftops.kafka.recovery_plan(hostvars, lookup('kraftops.kafka.confirmed', 'kafka_recover_from')) }}"
  run_once: true

- name: Recovery | Show the state of the quorum
  kraftops.kafka.show_text:
    lines: "{{ __kafka_recovery.lines + __kafka_recovery.problems }}"
  run_once: true

- name: Recovery | Stop if something is in the way
  kraftops.kafka.refuse:
    msg: "{{ __kafka_recovery.problems | length }} problem(s) found, listed above. No disk was changed."
    next_steps: "{{ __kafka_recovery.next_steps }}"
  run_once: true
  when: __kafka_recovery.problems | length > 0
