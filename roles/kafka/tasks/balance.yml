---
# A deprecated entry point.
- name: Balance | Name the successor
  ansible.builtin.debug:
    msg: "{{ lookup('kraftops.kafka.deprecation', 'The entry point balance of the role kafka', 'the playbook kraftops.kafka.balance') }}"
  run_once: true

- name: Run the successor
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_balance
