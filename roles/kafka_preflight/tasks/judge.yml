---
# No host is contacted here.
- name: Preflight | Evaluate the hosts
  ansible.builtin.set_fact:
    __kafka_preflight: >-
      {{ __kafka_model | kraftops.kafka.preflight(
           hostvars, lookup('kraftops.kafka.confirmed', 'kafka_accept_new_disk'),
           secure=__kafka_secure | default(false), confirm_security=lookup('kraftops.kafka.confirmed', 'kafka_confirm_security'),
           replace=lookup('kraftops.kafka.confirmed', 'kafka_replace'), take_over=__kafka_take_over | default(false),
           leaving=__kafka_leaving | default([]), confirm_data_loss=lookup('kraftops.kafka.confirmed', 'kafka_confirm_data_loss'),
           starts=__kafka_starts_nodes | default(false),
           run_tags=ansible_run_tags, skip_tags=ansible_skip_tags) }}
  run_once: true

- name: Preflight | Use the listeners that the nodes have
  ansible.builtin.set_fact:
    __kafka_model: "{{ __kafka_model | kraftops.kafka.current_model(hostvars, secure=__kafka_secure | default(false)) }}"
  run_once: true
  no_log: true

- name: Preflight | Show the warnings
  kraftops.kafka.show_text:
    lines: "{{ __kafka_preflight.lines.warnings }}"
  run_once: true
  when: __kafka_preflight.lines.warnings | length > 0

- name: Preflight | Show all problems
  kraftops.kafka.show_text:
    lines: "{{ __kafka_preflight.lines.problems }}"
  run_once: true
  when: __kafka_preflight.problems | length > 0

- name: Preflight | Show the step between plaintext and TLS
  kraftops.kafka.show_text:
    lines: "{{ __kafka_preflight.security.lines }}"
  run_once: true
  when: __kafka_preflight.security.lines | length > 0
