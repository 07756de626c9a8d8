---
minor_changes:
  - The command ``kafka-connectors`` on each worker lists connectors, shows traces, restarts tasks, and reads, moves or resets offsets.
  - A connector's user gets the rights for its schema history, its dead letter queue and similar topics.
  - An entry of ``kafka_connect_plugins`` with ``beside`` joins another entry's plug-in, so that a connector can load a separate driver.
  - Plug-ins and the mirror in ``kafka_artifacts`` can have a login, and ``host_download_no_proxy`` names servers that the hosts reach without their proxy.
  - >-
    ``validate`` warns about missing rights and ignored settings of connectors, references that workers cannot resolve, regular expressions in place of
    prefixes, size limits that contradict each other, settings that switch off a security check, and declarations that break the topics of other programs.
breaking_changes:
  - Adding partitions to ``_schemas`` or ``__connect_configs`` needs ``kafka_confirm_data_loss``, because it breaks the program that reads the topic.
security_fixes:
  - >-
    Private keys, tokens and similar values in a connector's config or a worker's properties are no longer printed, and are stored as secret files. The
    connector or worker restarts once. Replace such secrets, because earlier output and the config topic may contain them.
  - A ``*`` or a reserved name in ``consumer.override.group.id`` no longer leads to a grant.
  - A download no longer passes a login on to another server after a redirect.
bugfixes:
  - Clusters can mirror all topics to each other, with their names as prefixes.
  - The statements on what a cluster survives name the declared topics for which they do not hold.
