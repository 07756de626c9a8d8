---
minor_changes:
  - The doctor names a node that is slower than its peers, and the cause in its CPU, memory, disk, network or load. It takes about five seconds longer.
