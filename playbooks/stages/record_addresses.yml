---
# Nodes find the controllers by the addresses in the metadata log. Kafka 3.9 does not update them when a controller restarts with another one.
- name: Record the new addresses of controllers
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.moved_controllers(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  serial: 1
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Record
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka
        tasks_from: join.yml
