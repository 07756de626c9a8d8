---
bugfixes:
  - A node is stopped only if the files that its unit, JVM options and properties name are there.
  - The playbooks ``rolling_restart`` and ``reboot`` install new OAuth keys instead of stopping at the first broker.
  - The playbooks work with any ``strategy`` in ``ansible.cfg``.
