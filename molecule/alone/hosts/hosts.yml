---
# Only the names. The tests take the inventory from docs/monitor_existing_cluster.md.
machines:
  hosts:
    bus-1:
    monitor-1:
    bare-1:
