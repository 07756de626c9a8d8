---
# By the full path, because the comparison of a host uses these variables outside this role.
__kafka_tls_templates: "{{ role_path }}/../kafka_tls/templates"
__kafka_tls_group: kafka-admins
# Paths are those of module_utils/_base/identity.py.
__kafka_tls_certificates:
  folder: "{{ __kafka_cluster.tls_dir }}"
  days: "{{ __kafka_cluster.tls_days }}"
  cluster: "{{ __kafka_cluster.name }}"
  names: "{{ __kafka_node.tls_names }}"
  certificates:
    - {path: /etc/kafka/tls/node.pem, name: kafka-node, group: kafka}
    - {path: /etc/kafka/tls/admin.pem, name: kraftops-admin, group: "{{ __kafka_tls_group }}"}
  mode: "{{ __kafka_cluster.tls_mode }}"
  owner: "{{ inventory_hostname }}"
  trust: /etc/kafka/tls/trust.pem
__kafka_tls_directories: [{path: /etc/kafka}, {path: /etc/kafka/tls}]
__kafka_tls_files:
  - path: /etc/kafka/client.properties
    content: "{{ lookup('kraftops.kafka.template_text', __kafka_tls_templates ~ '/client.properties.j2') }}"
    group: "{{ __kafka_tls_group }}"
    mode: "0640"

# What the tasks of this role set up, for component_info.
__kafka_tls_steps: "{{ __kafka_tls_secured_steps if __kafka_node.step else [] }}"
__kafka_tls_secured_steps:
  - apt: {name: [openssl]}
  - group: {name: "{{ __kafka_tls_group }}"}
  - kafka_certificates: "{{ __kafka_tls_certificates }}"
  - config_files: {directories: "{{ __kafka_tls_directories }}", files: "{{ __kafka_tls_files }}"}
