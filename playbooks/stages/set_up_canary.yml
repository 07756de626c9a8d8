---
# Runs before the rolling restart, which asks the canary. A failure is recorded, and the report at the end fails.
- name: Set up the canary
  hosts: "{{ __kafka_canary_hosts.all }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [exporters, monitoring]
  vars:
    __kafka_canary_hosts: >-
      {{ groups['kafka_checked'] | default([])
         | kraftops.kafka.canary_hosts(hostvars | default({}), __kafka_canary_monitors | default(groups['monitoring'] | default([]))) }}
  tasks:
    - name: Canary
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_canary
