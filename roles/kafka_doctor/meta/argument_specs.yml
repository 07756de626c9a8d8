---
argument_specs:
  main:
    short_description: (Internal) Finds what is wrong with a cluster
    description:
      - Reads hosts and cluster, and shows causes before their effects, then risks, then what it could not check.
      - Internal. Run the playbook C(kraftops.kafka.doctor).
    options:
      kafka_doctor_minutes:
        description: How far back the doctor looks for failures and errors, and how many minutes of logs a bundle has.
        type: int
        default: 15
      kafka_doctor_watch_seconds:
        description: Seconds for which the doctor watches the requests and resources of each node.
        type: int
        default: 5
      kafka_doctor_timeout:
        description: Seconds after which the doctor stops waiting for one answer of a host.
        type: int
        default: 60
      kafka_doctor_file:
        description: File on the control node for the findings as JSON; empty for kafka-doctor.json in the current folder.
        type: str
        default: ""
      kafka_doctor_bundle:
        description: File on the control node for an archive of findings, configuration, logs and metrics, such as bundle.tar.gz; empty for none.
        type: str
        default: ""
      kafka_doctor_bundle_max_bytes:
        description: Maximum bytes of text in a bundle before compression, shared equally by the hosts.
        type: int
        default: 100000000
