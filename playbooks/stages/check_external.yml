---
# Compare the hosts whose Kafka is only monitored with the inventory. Changes nothing.
- name: Check the hosts that are only monitored
  hosts: "{{ groups['kafka_external'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [always]
  tasks:
    - name: Check
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_external
