---
minor_changes:
  - The filters ``quorum`` and ``placement`` also take plain data, so they work in any play (docs/kraft.md).
  - "``ansible-doc -l`` lists internal modules and filters under ``kraftops.kafka.internal``. Their old names keep working."
  - Messages name a playbook as you type it, such as ``kraftops.kafka.site``.
  - In a clone, ``make docs`` builds the manual as a site with search.
bugfixes:
  - The filters ``adoption_plan`` and ``preflight`` again accept the results of modules of earlier releases.
  - The check of a host in ``kafka_external`` no longer fails on a ``meta.properties`` without a node id.
  - A catalogue entry of the kind ``file`` without ``install_as`` is rejected with a message. It could never be installed.
  - A move of the metadata log stops with a message, and keeps the old directory, if the new one cannot be read back.
  - The built-in lag exporter starts when it is set up with an ansible-core older than 2.19.
