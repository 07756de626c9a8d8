---
argument_specs:
  main:
    short_description: (Internal) Removes Kafka and its exporters from the hosts of a cluster
    description:
      - Also removes the cluster's Connect workers and canary. By default, keeps the data, the manifest, packages and accounts. With them,
        kraftops.kafka.site starts the same cluster again.
      - Internal. Run the playbook C(kraftops.kafka.uninstall).
    options:
      kafka_uninstall:
        description: Name of the cluster to uninstall. For use on the command line (-e).
        type: str
        default: ''
      kafka_uninstall_data:
        description: The same name again, to delete its data as well. For use on the command line (-e).
        type: str
        default: ''
