---
# Only the names. The tests take the inventory from docs/own_kafka.md.
machines:
  hosts:
    bus-1:
    monitor-1:
    bare-1:
