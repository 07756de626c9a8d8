---
# For a play of the user's own; the playbooks do not come through here.
- name: Check the play
  kraftops.kafka.role_check:
    groups: [kafka, kafka_external, monitoring, kafka_connect]

- name: Check this host
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_preflight
    tasks_from: components.yml
  vars:
    __kafka_roles: [monitoring, node_exporter]

- name: Set up TLS for monitoring
  kraftops.kafka.component:
    role: monitoring
  when: __kafka_model.monitoring_tls is not none

- name: Set up node_exporter
  kraftops.kafka.component:
    role: node_exporter
