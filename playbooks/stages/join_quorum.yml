---
# New controllers of a running cluster, one after the other. No other node restarts.
- name: Join the quorum
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.joining_controllers(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  serial: 1
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Join
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka
        tasks_from: join.yml
