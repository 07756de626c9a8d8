---
__kafka_recovery_archive: "{{ __kafka_backup.folder }}/metadata_log_of_{{ __kafka_recovery.source }}.tar.gz"
__kafka_recovery_done: The quorum has a leader, and all controllers follow it. Check the cluster with kraftops.kafka.status.
__kafka_recovery_next: >-
  All controllers have their metadata log. The next step installs Kafka on {{ __kafka_recovery.bare | join(', ') }}, and starts it.
__kafka_without: "{{ lookup('kraftops.kafka.confirmed', 'kafka_recover_without') + __kafka_also_without | default([]) }}"
