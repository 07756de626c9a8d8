---
# For the plan: the batches of the cluster in __kafka_choice.
- name: Form the batches
  ansible.builtin.import_tasks: form_batches.yml
  vars:
    __kafka_candidates: "{{ __kafka_choice.candidates }}"

- name: Plan | Add the batches to the turns
  ansible.builtin.set_fact:
    __kafka_turns: "{{ __kafka_turns | kraftops.kafka.with_batches(__kafka_choice, __kafka_formed, forks=ansible_forks) }}"
  run_once: true
