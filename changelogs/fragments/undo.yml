---
minor_changes:
  - A run names what stays when topics, topic configs, the firewall, kernel settings, directories or the log shipper leave the inventory (docs/undo.md).
  - A run warns when a monitoring host has left the inventory, because its services and logins remain.
  - A shorter compaction lag, and a shorter retention of tombstones or consumer offsets, now need ``kafka_confirm_data_loss``.
bugfixes:
  - A run refuses to rename the listeners of a running adopted cluster, or to change their ports.
  - Lag exporters are removed from a monitoring host that is no longer the first. A run without brokers no longer removes only half of the canary.
  - Before Kafka 4.2, a cancelled move between disks pauses retention. The run now names the brokers that need a restart.
  - Slack's ``update_message`` works, and a slow reload of Prometheus is no longer reported as a rejection.
security_fixes:
  - The playbook ``uninstall`` deletes the previous ``server.properties``, the keys of former listeners and the password of a former log shipper.
  - A backup described an ACL for a literal name such as ``orders*`` as a prefix, so restoring it granted more. It is now listed in a comment.
