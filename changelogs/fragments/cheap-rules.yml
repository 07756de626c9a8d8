---
minor_changes:
  - >-
    The alerts about consumers, and the records of groups other than their lag, are computed once a minute, so Prometheus needs far less CPU time.
    ``kafka:group_partition:backlog``, ``backlog_start`` and ``messages_consumed:rate5m`` are stored only if a rule in your inventory names them.
  - Programs that are staged from package registries no longer include klag-exporter, unless you add ``--also klag_exporter``.
bugfixes:
  - A share group without lag no longer appears to be minutes behind.
