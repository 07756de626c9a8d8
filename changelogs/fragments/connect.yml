---
major_changes:
  - Hosts in the group ``kafka_connect`` run Kafka Connect, with the connectors of ``kafka_connectors`` and the mirrors of ``kafka_mirrors``.
    The playbook ``switch_over`` moves applications to the target of a mirror.
