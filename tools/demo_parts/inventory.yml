---
# What the demo adds to inventories/example, as a further inventory.
kafka:
  vars:
    kafka_canary_enabled: true
