---
bugfixes:
  - Kafka no longer rejects a run that creates or changes many topics with many configs or partitions as an excessively large batch.
