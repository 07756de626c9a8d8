---
release_summary: >-
  This release is for clusters that are full, slow at times, or have a past. Inventories and stored data of earlier versions keep working.
  To upgrade, read docs/upgrading.md, and run ``plan`` and then ``site``.
major_changes:
  - Hosts in the group ``kafka_connect`` run Kafka Connect, with connectors and mirrors. ``switch_over`` moves applications to a mirror's target.
  - The doctor names a slow node and its cause, and explains rejected writes and connections. ``load_test`` measures throughput and headroom.
  - Large clusters get cheaper rules, graphs of at most 20 lines, shorter output, and an optional built-in lag exporter.
  - The playbook ``adopt`` also exports topics, users, ACLs and quotas, and works on hosts that already have a JMX agent or a node exporter.
  - When a setting leaves the inventory, the run says what stays behind (docs/undo.md).
  - Kafka and the monitoring fit on one host. You can also set TLS versions and cipher suites, and have Kafka 4 write JSON logs.
breaking_changes:
  - If a run warns about ``kafka_program_dir`` on a cluster that was taken over, follow the warning before you delete the old installation.
  - A shorter compaction lag, or a shorter retention of tombstones or consumer offsets, needs ``kafka_confirm_data_loss``.
  - The doctor exits with 2 if a node does not answer or the monitoring is down. ``users`` fails while brokers still accept a removed way to log in.
  - The alerts ``KafkaTopicWritesRejected``, ``KafkaScrapeNearLimit`` and ``KafkaAuthenticationFailures`` are on by default.
security_fixes:
  - The password of a user who is declared with a token or a certificate is disabled. A new password also replaces that of a removed SCRAM mechanism.
  - A takeover keeps old secrets in ``/etc/kafka`` private, and runs warn where an earlier one has exposed them. ``uninstall`` deletes former secrets too.
  - Backups no longer describe an ACL for a literal name such as ``orders*`` as a prefix. Check older backups before you restore their ACLs.
bugfixes:
  - Removing tiered storage from the inventory is refused while a topic is tiered, instead of losing the remote messages.
  - A node is stopped only if the files that it needs to start are there.
  - A run can create or change thousands of topics, and slow scrapes no longer raise ``KafkaNodeDown``.
  - The playbooks work with ansible-core 2.22, and with any ``strategy``.
