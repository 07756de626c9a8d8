---
- name: Lock | Report replaced locks
  ansible.builtin.debug:
    msg: >-
      Replaced the lock of {{ __kafka_lock_verdict.replaced | join('; ') }}:
      {{ 'kafka_break_lock is true' if lookup('kraftops.kafka.confirmed', 'kafka_break_lock') else 'that run has ended without releasing it' }}.
  when: __kafka_lock_verdict.replaced | length > 0

- name: Lock | Report controllers that are not locked
  kraftops.kafka.show_text:
    lines: "{{ __kafka_lock_verdict.notes }}"
  when: __kafka_lock_verdict.notes | length > 0

- name: Release the locks that were taken
  ansible.builtin.import_tasks: release.yml
  when: __kafka_lock_verdict.refusals | length > 0

- name: Lock | Fail if another run holds the lock
  kraftops.kafka.refuse:
    msg: >-
      {{ __kafka_lock_verdict.refusals | join(' ') }}
      {{ 'This run has lost its lock and stops here.' if __kafka_lock_renewed | default(false) else 'Nothing was changed.' }}
      Run again when the other run has ended or its lock has expired. Only if you are sure that no one is changing the cluster, run again
      with -e kafka_break_lock=true
    next_steps: "{{ __kafka_lock_verdict.next_steps }}"
  when: __kafka_lock_verdict.refusals | length > 0
