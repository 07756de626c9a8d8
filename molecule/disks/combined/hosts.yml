---
kafka:
  children:
    kafka_controllers: { hosts: { node-1: {}, node-2: {}, node-3: {} } }
  vars:
    kafka_version: "{{ lookup('ansible.builtin.env', 'KRAFTOPS_KAFKA') or '4.3.2' }}"
