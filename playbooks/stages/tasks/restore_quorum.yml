---
# Give the lost controllers their log and their identity, while Kafka is stopped on all controllers.

# The user kafka must own the log. This comes first, because packages take time and can fail, and controllers may also be brokers.
- name: Set up new hosts
  ansible.builtin.include_role:
    name: kraftops.kafka.host
    tasks_from: set_up.yml
  when: inventory_hostname in __kafka_recovery.lost and 'kafka' not in __kafka_report.report.users

- name: Stop the controllers
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_recovery
    tasks_from: stop.yml

- name: Look at the quorum again
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_recovery

- name: Save the nodes as they are
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_backup
    tasks_from: save.yml
  vars:
    kafka_backup_reason: recovery
    __kafka_backup_source: "{{ __kafka_recovery.source }}"
  when: inventory_hostname in __kafka_recovery.voters + [__kafka_recovery.source]

- name: Restore the lost controllers
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_recovery
    tasks_from: restore.yml
