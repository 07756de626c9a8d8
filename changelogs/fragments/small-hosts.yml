---
minor_changes:
  - A host with 2 GiB of memory and an 8 GiB disk passes the preflight. Unless the inventory sets their size or number, log files get a size
    that fits the disk. Existing nodes keep their size.
  - With ``kafka_log_json``, Kafka 4 also writes its logs as JSON.
  - The inventory ``one_host`` runs Kafka and the monitoring on a single host.
bugfixes:
  - The default of ``vm.max_map_count`` is 1048576 instead of 262144, and no longer lowers a higher value.
  - A single Alertmanager can share a host with a broker that listens on port 9094.
  - A Kafka node that is also a monitoring host is no longer set up again in every run.
