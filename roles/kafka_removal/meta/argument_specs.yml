---
argument_specs:
  main:
    short_description: (Internal) Removes nodes from their cluster
    description:
      - Moves the replicas of brokers to the others, takes controllers out of the quorum, stops Kafka, and removes the registrations. The data
        on the disks stays.
      - Internal. Run the playbook C(kraftops.kafka.remove).
    options:
      kafka_remove:
        description: Nodes to remove from their cluster, by inventory name; by id for those in no inventory. For use on the command line (-e).
        type: raw
        default: []
