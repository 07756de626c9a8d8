---
# The mirror to switch over, as its name or as target:name. It may be empty if the inventory has only one.
kafka_switch_over_mirror: ""
# Give up an unfinished switch-over, resume the mirror, and allow writes on the source; the name of the target.
kafka_switch_over_cancel: false
# The consumer groups that may read messages again on the target, each as target:group.
kafka_confirm_repeats: []
# The mirror to switch over without the messages that it has not copied, as target:name.
kafka_confirm_source_lost: []
# The mirrors whose target may differ from their source, each as target:name.
kafka_confirm_mirror: []
# The findings in the copies of mirrors to accept, each as target:name with the name that a refusal prints, or as target:topic.
kafka_confirm_gaps: []
# The mirrors that kraftops.kafka.connect may start again after their switch-over, each as target:name.
kafka_confirm_mirror_restart: []
# The copies that kraftops.kafka.connect lets their mirror fill again from the start of the source, each as target:topic.
kafka_copy_again: []
# Compare every message from the start of each partition, and not only samples. This reads both clusters whole.
kafka_switch_over_compare_all: false
