---
minor_changes:
  - The internal module ``kafka_directory_drain`` moves the replicas out of data directories of a running broker, with progress and a throttle,
    and leaves no cordon on them.
