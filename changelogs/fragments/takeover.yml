---
bugfixes:
  - The takeover of a cluster that already has a JMX agent no longer fails.
