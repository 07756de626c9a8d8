---
minor_changes:
  - "``kafka_exporter_implementation: builtin`` selects a lag exporter for large clusters. It has kafka_exporter's metric names (docs/monitoring.md)."
