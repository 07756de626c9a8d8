---
minor_changes:
  - certificates playbook - renews the certificates that are due, reloads the listeners without a restart, and reads the serial numbers back.
    With ``--check`` it only shows them.
  - monitoring - alerts and panels for certificates that are not served, failed logins to controllers, failed renewals of logins, and
    connections without TLS during a migration. An alert names nodes that are in no inventory.
bugfixes:
  - monitoring - the alerts for expiring certificates are in the default profile, and go on until Kafka has restarted with the new one.
  - certificates - an expired authority is refused before anything changes, and the cluster's own authority may have an RSA key.
  - kafka_users - ``state=absent`` replaces the password instead of deleting it, after which a node could lose all users at its next start.
