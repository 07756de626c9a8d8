---
minor_changes:
  - With kafka_roll_batch_size, brokers of a rack that share no partition restart together. The default is still one at a time.
  - kafka_plugins installs jars and archives of jars, and kafka_plugin_dirs lets them write to their own directories.
  - Tiered storage works on a secured cluster, and has panels on the brokers' dashboard and the alert KafkaTieredCopyStalled. On a cluster
    that already has tiered storage, the next run restarts the nodes to which it adds properties.
  - The preflight tries the JVM options on the host's Java, so that an option that Java refuses stops no node.
  - The playbooks status and site need less CPU time on the control node.
bugfixes:
  - The inventory check refuses two garbage collectors in kafka_gc_options, tiered storage without a storage class or with paths that
    Kafka's unit cannot use, and a tiered topic on a cluster without tiered storage.
