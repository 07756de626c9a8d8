---
bugfixes:
  - >-
    Kafka comes back by itself however late its quorum, the network or DNS returns. Before, systemd gave up after five starts.
    ``site`` changes the unit of a running node without a restart.
  - A node that systemd keeps restarting counts as stopped, so ``site`` starts it with its new files.
