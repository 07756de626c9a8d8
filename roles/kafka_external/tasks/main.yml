---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: monitoring

- name: Check this host
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_preflight
    tasks_from: components.yml
  vars:
    __kafka_roles: "{{ 'kafka_external' | kraftops.kafka.tagged_components(['all']) }}"
