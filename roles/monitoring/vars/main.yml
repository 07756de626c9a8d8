---
# By the full path, because the comparison of a host uses these variables outside this role.
__monitoring_templates: "{{ role_path }}/../monitoring/templates"
__monitoring_textfile_dir: "{{ node_exporter_textfile_dir | default(__kafka_defaults.node_exporter_textfile_dir) }}"
__monitoring_metrics: "{{ __monitoring_textfile_dir }}/monitoring_tls.prom"
__monitoring_hosts: "{{ __kafka_model.nodes | combine(__kafka_model.monitoring_nodes) }}"
__monitoring_certificates:
  folder: "{{ __kafka_model.monitoring_tls.folder }}"
  cluster: monitoring
  names: ["{{ __monitoring_hosts[inventory_hostname].address }}"]
  certificates: [{path: "{{ __kafka_model.monitoring_tls.certificate }}", name: host, group: "{{ __kafka_model.monitoring_tls.group }}"}]
  trust: "{{ __kafka_model.monitoring_tls.trust }}"
  metrics: "{{ __monitoring_metrics }}"
__monitoring_directories: [{path: /etc/monitoring_tls}]
__monitoring_files:
  - path: "{{ __kafka_model.monitoring_tls.web }}"
    content: "{{ lookup('kraftops.kafka.template_text', __monitoring_templates ~ '/web.yml.j2') }}"

# The JMX exporter reads a key store only when Kafka starts, so with TLS of its own each renewal would take a rolling restart.
__monitoring_has_proxy: "{{ monitoring_tls_jmx | bool and inventory_hostname in __kafka_model.nodes }}"
__monitoring_proxy_unit: kafka_jmx_proxy.service
__monitoring_proxy_config: /etc/monitoring_tls/jmx_proxy.conf
# Not from the model's nodes: ansible-core before 2.19 also evaluates the steps that a host does not get.
__monitoring_agent: >-
  {{ jmx_exporter_bind_address | default(__kafka_defaults.jmx_exporter_bind_address)
     | kraftops.kafka.endpoint(jmx_exporter_port | default(__kafka_defaults.jmx_exporter_port), local=true) }}
__monitoring_proxy_files:
  - path: "{{ __monitoring_proxy_config }}"
    content: "{{ lookup('kraftops.kafka.template_text', __monitoring_templates ~ '/jmx_proxy.conf.j2') }}"
  - path: "/etc/systemd/system/{{ __monitoring_proxy_unit }}"
    content: "{{ lookup('kraftops.kafka.template_text', __monitoring_templates ~ '/kafka_jmx_proxy.service.j2') }}"
# No ready_url: before Kafka's first start, nothing is behind the proxy.
__monitoring_proxy_units:
  - name: "{{ __monitoring_proxy_unit }}"
    files:
      - /usr/bin/stunnel4
      - "{{ __monitoring_proxy_config }}"
      - "{{ __kafka_model.monitoring_tls.certificate }}"
      - "{{ __kafka_model.monitoring_tls.trust }}"

# What the tasks of this role set up, for component_info.
__monitoring_steps: >-
  {{ (__monitoring_plain_steps if __kafka_model.monitoring_tls is none else __monitoring_tls_steps)
     + (__monitoring_proxy_steps if __monitoring_has_proxy else __monitoring_no_proxy_steps) }}
__monitoring_plain_steps:
  - config_files: {absent_globs: ["{{ __monitoring_metrics }}"]}
__monitoring_tls_steps:
  - apt: {name: [openssl]}
  - group: {name: "{{ __kafka_model.monitoring_tls.group }}"}
  - kafka_certificates: "{{ __monitoring_certificates }}"
  - config_files: {directories: "{{ __monitoring_directories }}", files: "{{ __monitoring_files }}"}
__monitoring_proxy_steps:
  - apt: {name: [stunnel4]}
  - config_files: {files: "{{ __monitoring_proxy_files }}"}
  - systemd_units: {units: "{{ __monitoring_proxy_units }}"}
__monitoring_no_proxy_steps:
  - systemd_units: {units: [], gone: "{{ __monitoring_proxy_unit }}"}
