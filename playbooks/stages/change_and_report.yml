---
# The end that site.yml and kafka.yml share, after new nodes have started.
- name: Change running nodes
  ansible.builtin.import_playbook: change.yml

- name: Create the missing topics
  ansible.builtin.import_playbook: create_topics.yml
  when: __kafka_backup_reason is not defined # an upgrade or a replacement does nothing else

- name: Verify the log levels
  ansible.builtin.import_playbook: verify_log_levels.yml

- name: Ship the logs
  ansible.builtin.import_playbook: ship_logs.yml

- name: Close ports
  ansible.builtin.import_playbook: close_ports.yml

- name: Compare the hosts again
  ansible.builtin.import_playbook: compare_again.yml

- name: Set up Kafka Connect
  ansible.builtin.import_playbook: connect.yml

- name: Release the locks
  ansible.builtin.import_playbook: unlock.yml

- name: Report
  ansible.builtin.import_playbook: report.yml
