---
argument_specs:
  main:
    short_description: (Internal) Shows the clusters on one screen
    description:
      - Reads the state of every node, and of each cluster from one of its nodes. Changes nothing.
      - Internal. Run the playbook C(kraftops.kafka.status).
    options: {}
