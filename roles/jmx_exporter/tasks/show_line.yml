---
- name: JMX exporter | Show the line that Kafka lacks
  kraftops.kafka.show_text:
    lines:
      - >-
        {{ inventory_hostname }}: {{ 'after a run without --check, add' if ansible_check_mode else 'add' }} this line to Kafka's JVM options
        (KAFKA_OPTS), in place of any other JMX exporter, and restart one node at a time. Without this line, monitoring reports the node as down.
      - "{{ __jmx_exporter_option }}"
  when:
    - inventory_hostname in __kafka_model.external_nodes
    - __jmx_exporter_option not in __kafka_installations.processes | map(attribute='jvm_options') | flatten
