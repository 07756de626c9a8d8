---
major_changes:
  - A change of ``kafka_log_dirs`` or ``kafka_metadata_log_dir`` is all it takes to drop a dead disk, to empty a healthy one, or to move to other
    paths. ``replace`` also swaps a disk of a running broker, and takes several hosts.
  - A refused run ends with its next step. Where that is a playbook, it prints the whole command.
minor_changes:
  - The playbook ``recover_quorum`` brings back combined nodes of which a majority has lost all disks, with the messages of the survivors. It also
    starts the controllers of a majority that only is stopped.
bugfixes:
  - No run starts a broker that would lead a partition with less than another copy has, for example after its folder was deleted. That deleted
    the messages on the other brokers.
  - A broker whose oldest segments were deleted fetches the whole partition again when a run starts it. The other brokers used to delete their
    old messages when it became the leader.
  - The playbook ``recover_partitions`` honours ``kafka_recover_without`` for a broker whose disk is still readable, and fails while partitions
    stay offline.
  - A reinstalled broker that has replicas needs ``replace``, so that a disk that is not mounted is not formatted by ``site``.
  - A ``cordoned.log.dirs`` that names a directory which the broker no longer has is removed.
