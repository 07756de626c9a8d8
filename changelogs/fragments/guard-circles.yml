---
bugfixes:
  - >-
    The ``replace`` command that a refusal prints keeps the hosts and disks that the refused run has named, so two hosts with new disks
    are no longer refused alternately.
  - >-
    A copy whose old segments were deleted is not elected while another broker still has them. The run says which segments to copy back.
  - >-
    The playbook ``recover_partitions`` also elects the best copy of a partition that is being moved. You no longer have to stop a broker
    for that, which could end the quorum of combined nodes.
  - >-
    The last controller that a running broker knows is neither removed nor moved to another address until that broker has restarted. The broker
    would otherwise lose contact with the quorum at the next election. The playbook ``site`` restarts brokers that are already in this state. The move
    of a cluster's only controller is not checked.
