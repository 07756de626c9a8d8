---
minor_changes:
  - More than ten changes, warnings or problems of one kind about topics, users, ACLs or quotas share a line. ``--diff`` lists them all.
  - The plan estimates the memory and disk space that Prometheus needs, and warns if the host or ``prometheus_retention_size`` is too small.
