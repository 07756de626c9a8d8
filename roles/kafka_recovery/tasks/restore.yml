---
- name: Copy the metadata log
  ansible.builtin.import_tasks: copy_log.yml

- name: Recovery | Restore the metadata log
  kraftops.kafka.kafka_metadata_restore:
    directory: "{{ __kafka_node.metadata_log_dir }}"
    epoch: "{{ __kafka_recovery.epoch }}"
    archive: "{{ __kafka_recovery_archive if inventory_hostname in __kafka_recovery.lost else omit }}"
    manifest: "{{ __kafka_recovery.manifest }}"
  when: inventory_hostname in __kafka_recovery.voters

# Only when every controller has its log, so that none can vote before.
- name: Recovery | Restore the identity of the lost controllers
  kraftops.kafka.kafka_metadata_restore:
    directory: "{{ __kafka_node.metadata_log_dir }}"
    identity: "{{ __kafka_recovery.lost[inventory_hostname] }}"
    manifest: "{{ __kafka_recovery.manifest }}"
  when: inventory_hostname in __kafka_recovery.lost
