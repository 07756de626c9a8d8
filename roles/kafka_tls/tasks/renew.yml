---
# For a running node, without a restart.
- name: Issue the certificates that are due
  ansible.builtin.import_tasks: configure.yml

- name: Renew | Serve the certificate that is in the file
  kraftops.kafka.kafka_certificate_reload:
    nodes: "{{ __kafka_cluster_nodes }}"
    node_id: "{{ __kafka_node.node_id }}"
  register: __kafka_tls_reloaded

- name: Renew | Show what the listeners serve
  kraftops.kafka.show_text:
    lines: "{{ __kafka_tls_reloaded.lines }}"
