---
__kafka_erases: "{{ lookup('kraftops.kafka.confirmed', 'kafka_uninstall_data') == __kafka_cluster.name }}"
__kafka_kept_text: "{{ 'keep' if ansible_check_mode else 'kept' }} its data in {{ __kafka_data_directories | join(', ') }}"
__kafka_erased_text: >-
  {{ 'delete' if ansible_check_mode else 'deleted' }} its data in {{ __kafka_erasure.erased | join(', ') or 'no directory (none was left)' }}{{
     '. These paths do not belong to this node and are kept: ' ~ __kafka_erasure.kept | join(', ') if __kafka_erasure.kept else '' }}
__kafka_keeps_canary: >-
  {{ inventory_hostname in __kafka_model.monitoring[:1]
     and __kafka_model.clusters.values() | selectattr('canary') | rejectattr('name', 'eq', __kafka_cluster.name) | list | length > 0 }}
