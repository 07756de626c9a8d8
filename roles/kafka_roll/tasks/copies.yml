---
# The gate counts the other copies. This looks at the broker's own, for the partitions that it would lead after its restart.
- name: Compare its copies with the others
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_start
    tasks_from: judge.yml
  vars:
    __kafka_start_moment: turn

- name: Gate | Stop if the broker would come back with too little
  ansible.builtin.fail:
    msg: "{{ __kafka_starts.lines | join(' ') }}"
  when: __kafka_starts.refusals | length > 0
