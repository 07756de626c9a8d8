---
bugfixes:
  - The first message in Getting started uses Kafka's console tools, because the kcat of Ubuntu and RHEL cannot log in to Kafka 4.
  - The alert ``KafkaHostClockSkew`` and the panel "Clock" now see a wrong clock under chrony, because they compare the hosts' clocks with each other.
    The new threshold is ``clock_difference_seconds``. ``KafkaHostClockNotSynchronised`` no longer fires for chrony without ``rtcsync``.
  - The command ``kafka-log-check`` no longer runs into its time limit on a slow host.
  - A power cut during or just after a run no longer leaves empty programs, keys of the certificate authority or of a request, bootstrap metadata,
    copies for a rollback, fetched backups or checkpoints of the log shipper.
