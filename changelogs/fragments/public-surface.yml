---
minor_changes:
  - The reference and ``ansible-doc`` say for each role and plugin whether it is for users or internal.
  - The playbook ``validate`` provides the model of all clusters as the fact ``kafka_model``.
  - The action groups ``kraftops.kafka.bootstrap`` and ``kraftops.kafka.nodes`` set the connection of modules once for a play.
bugfixes:
  - The modules, filters, options, return values and entry points of commit 66ae3f4 work again. ``docs/upgrading.md`` names their
    successors, and the defaults that have changed.
  - The examples of the modules for users work with a default cluster, which has TLS.
  - Several clusters without ``kafka_exporter_port`` are accepted again. Each keeps the port that it has on the monitoring host.
