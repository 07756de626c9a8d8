---
minor_changes:
  - Hosts in the new group ``kafka_external`` get the exporters, dashboards and alerts from ``monitoring.yml``, and their Kafka is left
    alone (docs/monitor_existing_cluster.md).
  - The roles ``host``, ``jmx_exporter``, ``node_exporter``, ``kafka_exporter``, ``mtail``, ``prometheus``, ``alertmanager``, ``grafana``,
    ``kafka_topics`` and ``kafka_users`` run in a play of your own, after an import of ``kraftops.kafka.validate``. Other roles name the
    playbook to run (docs/using_roles.md).
bugfixes:
  - A run stops instead of overwriting a running Prometheus, Alertmanager or node_exporter of another installation whose unit has the
    same name as the collection's.
