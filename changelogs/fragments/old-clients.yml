---
minor_changes:
  - upgrade playbook - refuses Kafka 4 while brokers have seen clients that it does not serve, until ``kafka_confirm_old_clients`` names
    the cluster.
