---
# The worker takes no further part in the stage, and the report at the end of the run fails.
- name: Connect | Record the failure
  ansible.builtin.set_fact:
    __kafka_connect_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
    __kafka_connect_steps: "{{ ansible_failed_result.next_steps | default([]) }}"
