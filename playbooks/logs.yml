---
# Collect Kafka's own logs of all nodes in one file on this machine, sorted by time, and group the errors: the first step in an incident.
# -e kafka_logs_minutes=30, or -e kafka_logs_since=2026-11-27T17:00Z. Changes nothing on any host. See docs/logs.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Collect the logs
  hosts: kafka
  become: true
  gather_facts: false
  strategy: linear
  tasks:
    - name: Logs
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_logs
