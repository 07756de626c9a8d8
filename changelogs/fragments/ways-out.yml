---
major_changes:
  - A change of ``kafka_log_dirs`` or ``kafka_metadata_log_dir`` is all it takes to drop a dead disk, to empty a healthy one, or to move to other
    paths. ``replace`` also swaps a disk of a running broker, and takes several hosts.
minor_changes:
  - The playbook ``recover_quorum`` brings back combined nodes of which a majority has lost all disks, with the messages of the survivors. It also
    starts the controllers if a majority of them is merely stopped.
bugfixes:
  - No run starts a broker that would lead a partition with fewer messages than another replica has, for example after its folder was deleted.
    Such a start deletes the messages on the other brokers.
  - A broker whose oldest segments were deleted fetches the whole partition again when a run starts it. This keeps the other brokers from
    deleting their old messages when it becomes the leader.
  - The playbook ``recover_partitions`` honours ``kafka_recover_without`` for a broker whose disk is still readable, and fails while partitions
    stay offline.
  - A reinstalled broker that has replicas needs ``replace``, so that a disk that is not mounted is not formatted by ``site``.
  - A ``cordoned.log.dirs`` that names a directory which the broker no longer has is removed.
