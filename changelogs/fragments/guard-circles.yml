---
bugfixes:
  - >-
    The ``replace`` command that a refusal prints keeps the hosts and disks that the refused run has named, so two hosts with new disks
    no longer take turns in being refused.
  - >-
    A copy whose old segments were deleted is not elected while another broker still has them. The run says which segments to copy back.
  - >-
    The playbook ``recover_partitions`` also elects the best copy of a partition that is being moved. You no longer have to stop a broker
    for that, which could end the quorum of combined nodes.
