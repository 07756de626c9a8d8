---
ancestor: null
releases:
  0.1.0:
    changes:
      breaking_changes:
      - Confirmations such as ``kafka_confirm_data_loss`` count only on the command line or in a play, not in the inventory.
      - The playbooks ``site`` and ``kafka`` create the topics of ``kafka_topics`` that are missing. Remove those that should not exist.
      - In ``kafka_log_file_size``, ``100MB`` is 100,000,000 bytes. Write ``100MiB`` for 104,857,600.
      - Settings that cannot work are refused, such as ACLs that match nothing, permissions of an absent user, mapping rules that rename nodes, and one
        advertised address for several brokers.
      - A run in an AWX or CI job creates no CA; run ``create_authority`` first. ``adopt`` refuses clusters with TLS, an authorizer, several listeners or
        NAT.
      - The default lag exporter is scraped every 45 s instead of every 15 s.
      major_changes:
      - Sets up Kafka 3.9 to 4.4 on Debian and Ubuntu, with dedicated or combined controllers, spread over racks. One inventory may hold several clusters,
        whose lag exporters get different ports automatically.
      - Checks the inventory and the hosts before any change, and lists all problems at once.
      - Plans every change. Dynamic properties are set live; for other changes, nodes restart one at a time, when partitions and quorum can spare them,
        and are rolled back if they do not return.
      - Refuses what would lose data or a node's identity, unless it is confirmed by name for that run. One guard decides for all playbooks.
      - Secures new clusters with TLS, SCRAM or client certificates, ACLs and quotas. Takes running clusters from plaintext to TLS, renews certificates
        without a restart, and replaces the CA.
      - Changes log levels live on all nodes, also for a limited time, and limits the disk space of Kafka's own logs.
      - Manages declared topics, and evens out replicas, bytes and leaders with few moves.
      - Adds, replaces and removes nodes, upgrades and downgrades Kafka, reboots hosts, and uninstalls a cluster.
      - Backs up configuration and metadata, recovers a quorum whose majority has lost its disks, and brings back offline partitions from their best surviving
        copy.
      - Adopts running KRaft clusters that were set up in another way.
      - Installs exporters, Prometheus, Alertmanager and Grafana, or writes the files for existing ones, with dashboards and a runbook for every alert.
      - Collects the logs of all nodes for an incident, counts log events, and ships logs to Elasticsearch or OpenSearch.
      - Installs software from the official addresses, a mirror or a folder, and verifies its checksums.
      - Prints short output with the callback ``kraftops.kafka.short``, and ends a first start with what applications need to connect.
      release_summary: The first release. It turns an inventory into a secured, monitored Apache Kafka cluster in KRaft mode, and operates it. The porting
        guide is for inventories that were written for a development version.
    release_date: '2026-12-25'
