---
minor_changes:
  - >-
    kafka - The nodes of a new cluster get a heap, threads, fetchers and socket buffers that fit their hosts, and consumers that set ``client.rack`` read from
    their own rack. ``plan`` shows each value with its reason. An existing cluster keeps its values until you set ``kafka_tuning`` to ``fit``.
  - kafka_preflight - A run warns about a socket buffer that is larger than the kernel allows, and names a heap that fits a host with too little memory.
