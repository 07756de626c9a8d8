---
minor_changes:
  - The ``adopt`` playbook also writes the existing topics, users, ACLs and quotas, and keeps an existing node exporter.
security_fixes:
  - A takeover no longer exposes files that only the mode of ``/etc/kafka`` has protected. Runs warn about old secrets there that
    everyone can read, and backups leave old secrets out.
bugfixes:
  - The takeover of a cluster that already has a JMX agent no longer fails.
  - A takeover installs nothing into an old ``/opt/kafka``. For clusters that are already taken over, runs warn until you set
    ``kafka_program_dir``; do that before you delete the old programs.
  - A takeover copies the stores and secrets in ``rlmm.config.*``, and reads a JAAS value that a comment follows as Java does.
  - An old ``/etc/kafka/server.properties`` stays unchanged until the node's turn, so that the old service can still restart.
