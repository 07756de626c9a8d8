---
# For a play of the user's own; the playbooks do not come through here.
- name: Check the play
  kraftops.kafka.role_check:
    groups: [kafka]

- name: Check this host
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_preflight
    tasks_from: components.yml
  vars:
    __kafka_roles: [host]

- name: Set up the host
  ansible.builtin.import_tasks: set_up.yml
  vars:
    __kafka_report: "{{ __kafka_components_report }}"
