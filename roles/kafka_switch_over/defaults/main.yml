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
