---
minor_changes:
  - certificates playbook - renews the certificates that are due, reloads the listeners without a restart, and reads the serial numbers back.
    With ``--check`` it only shows them.
