---
# Send Kafka's own logs to the search server, if enabled in the inventory. This does not change Kafka: a failure is recorded, and the report
# at the end fails.
- name: Ship Kafka's logs
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.differing_hosts(hostvars | default({}), 'log_shipper') }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [log_shipper]
  tasks:
    - name: Ship the logs of this host
      block:
        - name: Log shipper
          ansible.builtin.import_role:
            name: kraftops.kafka.log_shipper
      rescue:
        - name: Shipping | Record the failure
          ansible.builtin.set_fact:
            __kafka_shipping_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
