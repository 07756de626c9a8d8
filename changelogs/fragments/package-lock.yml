---
bugfixes:
  - A run no longer fails at once in some cases in which another package manager, such as unattended-upgrades, holds its lock.
