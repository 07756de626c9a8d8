---
# For a running node, without a restart.
- name: Renew | Issue the certificates that are due
  kraftops.kafka.component:
    role: kafka_tls
    stage: certificates
  register: __kafka_tls_issued

- name: Renew | Serve the certificate that is in the file
  kraftops.kafka.kafka_certificate_reload:
    nodes: "{{ __kafka_cluster_nodes }}"
    node_id: "{{ __kafka_node.node_id }}"
  register: __kafka_tls_reloaded

- name: Renew | Show what the listeners serve
  kraftops.kafka.show_text:
    lines: "{{ __kafka_tls_reloaded.lines }}"
