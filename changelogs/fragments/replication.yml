---
minor_changes:
  - The plan refuses a higher ``kafka_min_insync_replicas`` while existing topics would have no spare replica, names them, and prints the
    command that adds the replicas (docs/topics.md).
  - The playbook ``balance.yml`` raises the replication factor of Kafka's own topics and of the canary's to ``kafka_replication_factor``
    without a declaration. Its report ends with the command that executes the plan, and its refusals and those of ``topics.yml`` with the
    next step.
bugfixes:
  - Kafka's own topics, such as ``__transaction_state``, are no longer created as ordinary topics if ``kafka_topics`` declares them. More
    partitions for one of them need ``kafka_confirm_data_loss``.
  - The canary's topic no longer keeps its first replication factor when the cluster grows.
