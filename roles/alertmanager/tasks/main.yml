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
    __kafka_roles: [monitoring, alertmanager]

- name: Set up TLS for monitoring
  kraftops.kafka.component:
    role: monitoring
  when: __kafka_model.monitoring_tls is not none

- name: Set up Alertmanager
  kraftops.kafka.component:
    role: alertmanager
  vars:
    __kafka_monitoring_report: "{{ __kafka_components_report }}"
