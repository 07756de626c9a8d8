---
__kafka_erases: "{{ lookup('kraftops.kafka.confirmed', 'kafka_uninstall_data') == __kafka_cluster.name }}"
__kafka_kept_text: "{{ 'keep' if ansible_check_mode else 'kept' }} its data in {{ __kafka_data_directories | join(', ') }}"
__kafka_erased_text: >-
  {{ 'delete' if ansible_check_mode else 'deleted' }} its data in {{ __kafka_erasure.erased | join(', ') or 'no directory (none was left)' }}{{
     '. These paths do not belong to this node and are kept: ' ~ __kafka_erasure.kept | join(', ') if __kafka_erasure.kept else '' }}
__kafka_keeps_canary: >-
  {{ inventory_hostname in __kafka_model.monitoring[:1]
     and __kafka_model.clusters.values() | selectattr('canary') | rejectattr('name', 'eq', __kafka_cluster.name) | list | length > 0 }}

# What the steps of today's inventory may not list: the files for a rollback, a file that a killed run was writing, and what was taken
# out of the inventory. Most of these files have passwords or keys.
__kafka_former_units: [log_shipper.service, kafka_mtail.service, kafka_jmx_proxy.service]
__kafka_former_files:
  - /var/lib/kraftops/previous/**
  - /etc/kafka/.server.properties.????????
  - /etc/kafka/tls/listener-*.pem
  - /etc/log_shipper/*
