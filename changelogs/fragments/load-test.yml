---
minor_changes:
  - "The playbook ``load_test`` measures throughput, latency and headroom on temporary topics, and names a slow broker (docs/load_test.md)."
