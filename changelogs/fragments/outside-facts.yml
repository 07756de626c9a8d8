---
minor_changes:
  - The playbooks ``plan``, ``status`` and ``doctor`` name the nodes that still run a Java that has been replaced. ``site`` does not restart them for that.
bugfixes:
  - The first message in Getting started uses Kafka's console tools, because the kcat of Ubuntu and RHEL cannot log in to Kafka 4.
  - The alert ``KafkaHostClockSkew`` and the panel "Clock" now see a wrong clock under chrony, because they compare the hosts' clocks with each other.
    The new threshold is ``clock_difference_seconds``. ``KafkaHostClockNotSynchronised`` no longer fires for chrony without ``rtcsync``.
  - The command ``kafka-log-check`` no longer runs into its time limit on a slow host.
  - A power cut during or just after a run no longer leaves empty programs, keys of the certificate authority or of a request, bootstrap metadata,
    copies for a rollback, fetched backups or checkpoints of the log shipper.
  - A speed in ``node_exporter_network_speed`` now wins over the reported one in ``balance``, in batches of a rolling restart, in the doctor and in
    the load test, as it does in the alerts.
  - The load test counts the time that the disks need to flush a round, and names a saturated resource even at its byte bound. Its throughput
    can therefore be lower than before.
  - The alert ``KafkaFlushSlow`` also requires slow writes to a disk (the threshold ``flush_write_ms``), because a healthy disk needs seconds for a segment.
  - A late answer about share groups no longer costs the built-in lag exporter, the probe and the doctor the other offsets of that broker.
