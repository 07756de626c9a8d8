---
argument_specs:
  main:
    short_description: (Internal) Reports what a run did and what it did not complete
    description:
      - The report is shown at the end. If C(kafka_report_file) is set, it is also written as JSON at each turn of a rolling restart.
      - Internal. Run the playbook C(kraftops.kafka.site).
    options: {}
