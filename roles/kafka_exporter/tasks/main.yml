---
# For a play of the user's own; the playbooks do not come through here.
- name: Check the play
  kraftops.kafka.role_check:
    groups: [monitoring]

- name: Check this host
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_preflight
    tasks_from: components.yml
  vars:
    __kafka_roles: [kafka_exporter]

- name: Set up the lag exporter
  kraftops.kafka.component:
    role: kafka_exporter
