---
bugfixes:
  - A run waits for another package manager, such as unattended-upgrades, even if apt-get reports the lock only on standard output.
