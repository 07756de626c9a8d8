---
- name: Report | Collect the results
  ansible.builtin.set_fact:
    __kafka_run_report: "{{ __kafka_report_now }}"
  vars:
    __kafka_report_finished: true
  run_once: true

- name: Report | Show what was done
  kraftops.kafka.show_text:
    lines: "{{ __kafka_run_report.screen }}"
  run_once: true
  when: __kafka_run_report.screen | length > 0

- name: Write the report as JSON
  ansible.builtin.import_tasks: write.yml
  vars:
    __kafka_report_finished: true

- name: Report | Show the notes
  kraftops.kafka.show_text:
    lines: "{{ __kafka_run_report.notes }}"
  run_once: true
  when: __kafka_run_report.notes | length > 0

- name: Report | Show the outcome
  kraftops.kafka.show_text:
    lines: "{{ __kafka_model | kraftops.kafka.run_outcome(hostvars, __kafka_run_report.document) }}"
  run_once: true

- name: Report | Show what was not completed
  kraftops.kafka.show_text:
    lines: "{{ __kafka_run_report.undone }}"
  run_once: true
  when: __kafka_run_report.undone | length > 0

- name: Report | Fail if something was not completed
  kraftops.kafka.refuse:
    msg: "{{ __kafka_run_report.undone | length }} action(s) were not completed (listed above)."
    next_steps: "{{ __kafka_run_report.next_steps }}"
    # A second run of these would take the next step, for which clients may not be ready.
    again: "{{ 'site' if __kafka_secure is defined or __kafka_new_authority is defined else '' }}"
  run_once: true
  when: __kafka_run_report.undone | length > 0
