---
# A deprecated entry point.
- name: Topics | Name the successor
  ansible.builtin.debug:
    msg: "{{ lookup('kraftops.kafka.deprecation', 'The entry point topics of the role kafka', 'the playbook kraftops.kafka.topics') }}"
  run_once: true

- name: Run the successor
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_topics
