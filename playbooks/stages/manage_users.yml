---
# Runs before the monitoring hosts are set up, because the lag exporter needs its permissions.
- name: Manage the declared users
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.secured_brokers(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [kafka]
  tasks:
    - name: Users
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_users
        tasks_from: manage.yml
      when: __kafka_can_be_asked | bool
