---
minor_changes:
  - The doctor puts a replication throttle before the under-replication that it causes, and a denial, a quota or constant rebalancing
    before the group that it stalls. It names the rate, the user, the client id or the group.
  - The doctor finds clients that a quota slows down, a dead log cleaner, uncleanable partitions, and a node that spends its time in
    garbage collection.
  - The JMX rules export ``kafka_server_quota_throttle_time_ms`` for each client that a quota is delaying, and
    ``kafka_server_quota_throttled_connections``. This takes a run of site.yml, and no restart.
bugfixes:
  - The doctor missed disk errors that the kernel calls medium, target, offline or timeout errors. It reported empty floppy and optical
    drives as failing disks.
  - The doctor's command to remove a throttle did not name its cluster, so an inventory with several clusters refused it.
