---
argument_specs:
  main:
    short_description: (Internal) Starts brokers only when their copies allow it
    description:
      - Compares a broker's copies of the partitions that wait for it with the other copies. Starts the brokers that were held back, in rounds.
      - Internal. Run the playbook C(kraftops.kafka.site).
    options: {}
