---
minor_changes:
  - The reference and ``ansible-doc`` say for each role and plugin whether it is for users or internal.
  - The playbook ``validate`` provides the model of all clusters as the fact ``kafka_model``.
  - The action groups ``kraftops.kafka.bootstrap`` and ``kraftops.kafka.nodes`` set the connection of modules once for a play.
bugfixes:
  - All modules, filters, options, return values and entry points that version 0.1.0 has offered work. ``docs/upgrading.md`` lists the
    deprecated ones with their replacements, and the defaults that have changed.
  - The examples of the modules for users work with a default cluster, which has TLS.
  - An inventory with several clusters does not need ``kafka_exporter_port``. Each lag exporter keeps its port on the monitoring host.
