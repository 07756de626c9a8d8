---
argument_specs:
  main:
    short_description: (Internal) Finalizes the features of a cluster after an upgrade
    description:
      - Shows each feature that the running version supports at a higher level, what it means, and whether it can be undone.
      - Internal. Run the playbook C(kraftops.kafka.finalize).
    options:
      kafka_finalize:
        description: Finalize the features of this release, such as 4.4, or kraft.version; only shows them if empty. With several clusters, as
          cluster:release. For use on the command line (-e).
        type: str
        default: ""
