---
argument_specs:
  main:
    short_description: (Internal) Moves applications to a mirror's target
    description:
      - Denies writes on the source, waits for the mirror, stops it, and commits the offsets of the consumer groups on the target.
      - Internal. Run the playbook C(kraftops.kafka.switch_over).
    options:
      kafka_switch_over_mirror:
        description: The mirror to switch over, as its name or as target:name. It may be empty if the inventory has only one.
        type: str
        default: ""
      kafka_switch_over_cancel:
        description: Give up an unfinished switch-over, resume the mirror, and allow writes on the source; the name of the target.
        type: raw
        default: false
      kafka_confirm_repeats:
        description: The consumer groups that may read messages again on the target, each as target:group.
        type: raw
        default: []
      kafka_confirm_source_lost:
        description: The mirror to switch over without the messages that it has not copied, as target:name.
        type: raw
        default: []
      kafka_confirm_mirror:
        description: The mirrors whose target may differ from their source, or lack some of its messages, each as target:name.
        type: raw
        default: []
      kafka_confirm_gaps:
        description: The findings in the copies of mirrors to accept, each as target:name with the name that a refusal prints, or as target:topic.
        type: raw
        default: []
      kafka_confirm_mirror_restart:
        description: The mirrors that kraftops.kafka.connect may start again after their switch-over, each as target:name.
        type: raw
        default: []
      kafka_copy_again:
        description: The copies that kraftops.kafka.connect lets their mirror fill again from the start of the source, each as target:topic.
        type: raw
        default: []
      kafka_switch_over_compare_all:
        description: Compare every message from the start of each partition, and not only samples. This reads both clusters whole.
        type: bool
        default: false
