---
bugfixes:
  - Removing tiered storage from the inventory no longer loses the remote messages. The run refuses while a topic is tiered, and prints the way out.
  - A tiered broker that loses its first disk keeps the replicas on its other disks.
  - Confirmations for tiered topics say that the remote tier is not counted.
  - A cache of a storage plug-in that overlaps Kafka's data is refused, because the plug-in would empty it.
