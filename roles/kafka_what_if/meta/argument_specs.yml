---
argument_specs:
  main:
    short_description: (Internal) Shows what the loss of hosts or racks would do
    description:
      - Answers from the live cluster, and changes nothing. Without a question, tries every rack and every host.
      - Internal. Run the playbook C(kraftops.kafka.what_if).
    options:
      kafka_what_if_rack:
        description: Racks to take away; a list, or comma-separated text.
        type: raw
        default: []
      kafka_what_if_hosts:
        description: Nodes to take away at the same time, by inventory name; a list, or comma-separated text.
        type: raw
        default: []
      kafka_what_if_file:
        description: File on the control node for the answers as JSON, with every partition; empty for none.
        type: str
        default: ""
