---
# A deprecated entry point.
- name: Logs | Name the successor
  ansible.builtin.debug:
    msg: "{{ lookup('kraftops.kafka.deprecation', 'The entry point logs of the role kafka', 'the playbook kraftops.kafka.logs') }}"
  run_once: true

- name: Run the successor
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_logs
