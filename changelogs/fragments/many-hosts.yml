---
minor_changes:
  - Each further host costs a ``site`` without changes about half as much CPU time on the control node.
