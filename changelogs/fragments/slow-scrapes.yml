---
minor_changes:
  - The new warning ``KafkaScrapeNearLimit`` fires when scrapes use more than 80 % of their timeout or sample limit, and names the setting to change.
  - A lag exporter may use half of its host's memory instead of 1 GiB.
bugfixes:
  - A running node whose scrapes exceed a limit raises the warning ``KafkaNodeMetricsMissing`` instead of ``KafkaNodeDown`` and the alerts about the quorum.
  - klag-exporter is no longer restarted in a loop on a cluster that is too large for it.
  - On a large cluster, systemd no longer ends ``kafka-probe`` after 30 s while it is making progress.
