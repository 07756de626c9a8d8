---
# For playbooks that take a risky step: import this before it, with __kafka_backup_reason in vars. If a node cannot be saved, the run stops.
- name: Back up the Kafka nodes
  hosts: kafka_checked
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Backup
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_backup
      vars:
        kafka_backup_reason: "{{ __kafka_backup_reason }}"
