---
__node_exporter_binary: "/opt/node_exporter/node_exporter-{{ node_exporter_version }}/node_exporter"
__node_exporter_node: "{{ __kafka_model.nodes[inventory_hostname] | default({}) }}"
__node_exporter_external: "{{ __kafka_model.external_nodes[inventory_hostname] | default({}) }}"
__node_exporter_log_dirs: >-
  {{ __node_exporter_external.data_dirs if __node_exporter_external else
     ((__node_exporter_node.log_dirs | default([])) + [__node_exporter_node.metadata_log_dir | default('')]) | select | unique }}
