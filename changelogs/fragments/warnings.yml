---
minor_changes:
  - Every warning about the inventory or a host ends with its name. Runs only count the warnings whose names are in
    ``kafka_acknowledged_warnings``, which can be set for all hosts, a group or a host.
