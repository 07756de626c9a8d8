---
# The entry point for users' own plays. The playbooks find the brokers and take the locks in their stages, and call manage.yml.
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

- name: Manage the users
  ansible.builtin.import_tasks: manage.yml
  when: __kafka_cluster.has_users and inventory_hostname == __kafka_observer

- name: Users | Name the clusters without users
  kraftops.kafka.show_text:
    lines: "{{ __kafka_cluster.name }}: has no TLS, so it has no users; nothing was changed."
  when: not __kafka_cluster.has_users and inventory_hostname == __kafka_observer

- name: Release the locks
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_lock
    tasks_from: release.yml

- name: Check the logins that the brokers accept
  ansible.builtin.import_tasks: check_logins.yml
