---
argument_specs:
  main:
    short_description: (Internal) Recovers a quorum that has lost its majority
    description:
      - Gives the lost controllers their previous identity and the best copy of the metadata log that is left.
      - Internal. Run the playbook C(kraftops.kafka.recover_quorum).
    options:
      kafka_recover_from:
        description: Host with the copy of the metadata log from which to recover; only shows what is possible if empty. For use on the command
          line (-e).
        type: str
        default: ""
      kafka_recover_without:
        description: Brokers whose copies kraftops.kafka.recover_partitions gives up, by name or id; a list, or comma-separated text. Only shows the
          other copies if empty. For use on the command line (-e).
        type: raw
        default: []
