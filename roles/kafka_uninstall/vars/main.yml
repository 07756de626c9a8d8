---
__kafka_erases: "{{ lookup('kraftops.kafka.confirmed', 'kafka_uninstall_data') == __kafka_cluster.name }}"
__kafka_kept_text: "{{ 'keep' if ansible_check_mode else 'kept' }} its data in {{ __kafka_data_directories | join(', ') }}"
__kafka_erased_text: >-
  {{ 'delete' if ansible_check_mode else 'deleted' }} its data in {{ __kafka_erasure.erased | join(', ') or 'no directory (none was left)' }}{{
     '. These paths do not belong to this node and are kept: ' ~ __kafka_erasure.kept | join(', ') if __kafka_erasure.kept else '' }}

# A Connect worker shares these programs with a node on its host, and the exporters also with a monitoring host.
__kafka_worker_programs: ["{{ __kafka_model.workers[inventory_hostname].program_dir }}", /opt/kafka_python, /opt/jmx_exporter]
__kafka_keeps_worker: "{{ inventory_hostname in __kafka_model.workers and __kafka_worker_retired is not defined }}"
__kafka_only_worker: "{{ group_names | intersect(['kafka', 'kafka_external', 'monitoring']) | length == 0 }}"
__kafka_beside_worker: >-
  {{ (lookup('kraftops.kafka.component_steps', 'monitoring', 'node_exporter') if __kafka_only_worker | bool else {})
     | kraftops.kafka.installed_items }}
__kafka_worker_homes: [/etc/kafka_connect, /opt/kafka_connect]
# Without those that installed_files removes as a whole.
__kafka_worker_folders: "{{ __kafka_worker_found.files | map(attribute='path') | reject('search', '/plugin/|/__pycache__') | list }}"
__kafka_worker_files:
  - /etc/kafka_connect/**
  - /etc/kafka_connect/**/.*
  - /etc/needrestart/conf.d/kafka_connect.conf
  - /etc/systemd/system/kafka_connect.service
  - /etc/systemd/system/kafka_connect_probe.service
  - /etc/systemd/system/kafka_connect_probe.timer
  - /opt/kafka_connect/bin/*
  - /opt/kafka_connect/lib/**/*.py
  - /usr/local/bin/kafka-connectors
  - "{{ node_exporter_textfile_dir | default(__kafka_defaults.node_exporter_textfile_dir) }}/kafka_connect_tls.prom"
  - "{{ node_exporter_textfile_dir | default(__kafka_defaults.node_exporter_textfile_dir) }}/kafka_connect.prom"

# What the steps of today's inventory may not list: the files for a rollback, a file that a killed run was writing, and what was taken
# out of the inventory. Most of these files have passwords or keys.
__kafka_former_units: [log_shipper.service, kafka_mtail.service, kafka_jmx_proxy.service]
__kafka_former_files:
  - /var/lib/kraftops/previous/**
  - /etc/kafka/.server.properties.????????
  - /etc/kafka/tls/listener-*.pem
  - /etc/log_shipper/*
