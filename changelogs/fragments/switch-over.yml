---
minor_changes:
  - Mirrors compare their copies with the source, and keep the result in a topic on the target. ``site``, the doctor and the new alert
    ``KafkaMirrorCopyDiffers`` report a deleted, trimmed or recreated topic, messages that the source deleted before they were copied, and foreign writes.
    ``site`` fails while a copy lacks messages. Mend them with ``kafka_copy_again``, or accept them with ``kafka_confirm_gaps``.
  - "``switch_over`` places each group at the copy of its first unread message, so a lagging group usually repeats nothing.
    ``kafka_switch_over_compare_all`` compares every message."
  - A further ``switch_over`` denies writes on a source that has come back, and lists the messages that are stranded there.
  - Mirrors compress their copies with gzip, so the first run restarts their connectors. Set ``producer.override.compression.type`` in a mirror's ``config``
    to choose another codec, or ``none``.
bugfixes:
  - "``switch_over`` no longer ends well while a group would skip messages that the target lacks, or that were written to the target early. A partition without
    a leader no longer ends the checks of the others."
  - A mirror that is declared again after a switch-over no longer moves groups past the target's new messages. It needs ``kafka_confirm_mirror_restart``.
  - A message that fits the target only while it is compressed no longer stops a mirror.
