---
__log_shipper_node: "{{ __kafka_model.nodes[inventory_hostname] }}"
__log_shipper_cluster: "{{ __kafka_model.clusters[__log_shipper_node.cluster] }}"
__log_shipper_system: >-
  {{ __kafka_report.report | default(__kafka_components_report.report) | default({}) | kraftops.kafka.host_system }}
__log_shipper_home: /opt/log_shipper
__log_shipper_state: /var/lib/log_shipper
__log_shipper_textfile_dir: "{{ node_exporter_textfile_dir | default(__kafka_defaults.node_exporter_textfile_dir) }}"
__log_shipper_metrics: "{{ __log_shipper_textfile_dir }}/kafka_log_shipper.prom"
__log_shipper_urls: "{{ log_shipper_urls | map('regex_replace', '/$', '') | list }}"
__log_shipper_ca_file: "{{ '/etc/log_shipper/ca.pem' if log_shipper_ca else '' }}"

# Valid characters for a data stream name: no uppercase, and no hyphen, which separates the parts.
__log_shipper_namespace: "{{ __log_shipper_cluster.name | lower | replace('-', '_') }}"
# Kafka's logs and the dataset for the events of each.
__log_shipper_logs:
  server.log: kafka.server
  controller.log: kafka.controller
  state-change.log: kafka.state_change
  kafka-request.log: kafka.request
  log-cleaner.log: kafka.cleaner
  kafka-authorizer.log: kafka.authorizer
# Constant fields in every document of this node.
__log_shipper_fields:
  data_stream.type: logs
  data_stream.namespace: "{{ __log_shipper_namespace }}"
  ecs.version: 8.11.0
  host.name: "{{ inventory_hostname }}"
  kafka.cluster: "{{ __log_shipper_cluster.name }}"
  kafka.node_id: "{{ __log_shipper_node.node_id }}"
  kafka.rack: "{{ __log_shipper_node.rack or '' }}"
  kafka.role: "{{ __log_shipper_node.role }}"
  service.name: kafka
  service.type: kafka
  service.version: "{{ __log_shipper_cluster.version }}"

# Settings for the program log-shipper.
__log_shipper_settings:
  ca_file: "{{ __log_shipper_ca_file }}"
  files: "{{ __log_shipper_logs.keys() | list }}"
  log_dir: "{{ __log_shipper_node.app_log_dir }}"
  metrics: "{{ __log_shipper_metrics }}"
  password: "{{ log_shipper_password }}"
  state: "{{ __log_shipper_state }}"
  urls: "{{ __log_shipper_urls }}"
  user: "{{ log_shipper_user }}"

__log_shipper_template:
  index_patterns: [logs-kafka.*-*]
  priority: "{{ log_shipper_template_priority | int }}"
  data_stream: {}
  template:
    settings: "{{ {'index.number_of_shards': 1, 'index.auto_expand_replicas': '0-1'} | combine(log_shipper_index_settings) }}"
    mappings:
      properties:
        "@timestamp": {type: date}
        data_stream:
          properties:
            dataset: {type: keyword}
            namespace: {type: keyword}
            type: {type: keyword}
        ecs: {properties: {version: {type: keyword}}}
        error: {properties: {stack_trace: {type: text}}}
        event: {properties: {dataset: {type: keyword}}}
        host: {properties: {name: {type: keyword}}}
        kafka:
          properties:
            cluster: {type: keyword}
            node_id: {type: integer}
            rack: {type: keyword}
            role: {type: keyword}
        log:
          properties:
            file: {properties: {path: {type: keyword}}}
            level: {type: keyword}
            logger: {type: keyword}
            offset: {type: long}
        message: {type: text}
        service:
          properties:
            name: {type: keyword}
            type: {type: keyword}
            version: {type: keyword}
        tags: {type: keyword}
