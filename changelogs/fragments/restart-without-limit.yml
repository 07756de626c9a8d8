---
bugfixes:
  - >-
    Kafka comes back by itself however late its quorum, the network or DNS returns. Before, systemd gave up after five starts.
    ``site`` changes the unit of a running node without a restart.
  - A node that systemd keeps restarting counts as stopped, so ``site`` starts it with its new files.
  - The alert ``KafkaNodeDown`` also fires for a node that keeps restarting.
  - A slow boot no longer cuts short the record of what Kafka has loaded, without which a run overlooks changed drop-ins.
minor_changes:
  - The doctor names the topics that fill a disk, and reports brokers that are waiting for their quorum.
  - The ``site`` playbook names the full disk of a node before it changes anything.
