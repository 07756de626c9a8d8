---
argument_specs:
  main:
    short_description: (Internal) Reads every host and decides whether it may be changed
    description:
      - Changes nothing on any host.
      - Internal. Run the playbook C(kraftops.kafka.plan).
    options:
      kafka_accept_new_disk:
        description: Directories to confirm as new or replaced, each as host:/directory. For use on the command line (-e).
        type: raw
        default: []
      kafka_confirm_security:
        description: Name of the cluster for which a run may turn security off, or cut off clients that have no TLS or no ACL. For
          use on the command line (-e).
        type: str
        default: ''
      kafka_replace:
        description: Comma-separated inventory names of the nodes that kraftops.kafka.replace starts with new disks, or on new hosts, under their old ids.
          For use on the command line (-e).
        type: str
        default: ''
