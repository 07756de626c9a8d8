---
minor_changes:
  - >-
    The new playbook ``free_space`` leads out of full disks, even if no node runs. For this, ``site`` keeps a reserve of 1 % (128 MiB to 4 GiB) on
    each of Kafka's file systems, where there is room. Set ``kafka_disk_reserve`` to change its size.
  - With ``kafka_disk_brake``, brokers slow producers down before a disk is full, and the alert ``KafkaDiskBrakeOn`` fires.
