---
minor_changes:
  - TLS versions, cipher suites, the lifetime of a login and OAuth's tuning can be set as properties. Values that would cut off nodes or tools are refused.
  - The key ``verify_audience`` of ``kafka_oauth`` allows tokens without an audience.
  - The hosts have the commands ``kafka-delete-records``, ``kafka-producer-perf-test`` and ``kafka-consumer-perf-test``.
bugfixes:
  - Kafka's tools on the hosts accept the old and the new option for a login, and connect to the listener that fits the login.
  - The check of the inventory names a secret's final line break, and a template that adds text to a number.
