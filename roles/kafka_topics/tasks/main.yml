---
# For a play of the user's own. The playbooks find the brokers and take the locks in their stages, and call manage.yml.
- name: Check the play
  kraftops.kafka.role_check:
    groups: [kafka]

- name: Find the brokers that answer
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_preflight
    tasks_from: reach.yml

- name: Take the locks
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_lock
    tasks_from: hold.yml
    apply: {any_errors_fatal: true}
  run_once: true

- name: Manage the topics
  ansible.builtin.import_tasks: manage.yml

- name: Release the locks
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_lock
    tasks_from: release.yml
