---
argument_specs:
  main:
    short_description: (Internal) Lets only one run at a time change a cluster
    description:
      - The lock is a lease on a majority of the declared controllers. It is renewed during the run, and released when the run ends. If the control
        node dies, it expires within five minutes.
      - Internal. Run the playbook C(kraftops.kafka.site).
    options:
      kafka_break_lock:
        description: Take the lock of a cluster even if another run holds it, and continue without a majority of its controllers. Use it
          only if you are sure that no one is changing the cluster (-e kafka_break_lock=true, or the name of the cluster).
        type: raw
        default: false
