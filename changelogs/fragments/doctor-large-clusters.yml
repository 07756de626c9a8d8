---
minor_changes:
  - The doctor waits for brokers and metrics pages that are slow but alive, and prints many findings of one kind as one. Its JSON has a ``status``.
  - The doctor reports scrapes that fail or come near their limits, and names the setting to change.
bugfixes:
  - >-
    The doctor exits with 2 if a node or host has not answered, or if Prometheus, Alertmanager or a lag exporter is down.
    These findings are now under ``problems`` in its JSON.
  - The ``status`` playbook shows a node as ``UNKNOWN`` instead of ``ok`` if no node has described the cluster.
