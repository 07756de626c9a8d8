---
minor_changes:
  - >-
    After a power failure or a full disk, ``site`` starts the cluster without ``recover_partitions`` if every disk is whole and the copies differ only
    in their last writes. It elects the longest copies, also if stopped brokers wait for each other. The doctor no longer calls such a copy incomplete.
bugfixes:
  - >-
    ``site`` compares the copies of a broker that has booted and is waiting for the quorum before it starts the controllers. Before, such a broker could
    become the leader without its last writes, and the other brokers then deleted them.
