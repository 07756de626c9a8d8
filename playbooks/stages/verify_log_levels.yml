---
# Make sure that every running node has the declared log levels, whatever was changed by hand. Runs on all nodes at once, because their
# files are already written.
- name: Verify the log levels
  hosts: "{{ groups[__kafka_levels_group | default('kafka_checked')] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [kafka]
  tasks:
    - name: Verify the levels
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_log_levels
        tasks_from: verify.yml
