---
# Topics and traffic may have changed since the plan. The batch can shrink here, but never grow.
- name: Form the batch again
  ansible.builtin.import_tasks: form_batches.yml
  vars:
    __kafka_candidates: "{{ ansible_play_batch | select('in', __kafka_batch) | list }}"

- name: Batch | Choose the brokers that restart now
  ansible.builtin.set_fact:
    __kafka_batch_verdict: "{{ ansible_play_batch | kraftops.kafka.batch_verdict(__kafka_formed) }}"
  run_once: true

- name: Batch | Say which brokers restart later
  kraftops.kafka.show_text:
    lines: "{{ __kafka_batch_verdict.lines }}"
  when: __kafka_batch_verdict.later | length > 0

- name: Batch | Group the brokers that restart later
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: [kafka_roll_apart]
  loop: "{{ __kafka_batch_verdict.later }}"
  changed_when: false
