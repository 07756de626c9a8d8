---
- name: Finish this worker
  block:
    - name: Connect | Close old ports
      kraftops.kafka.component:
        role: kafka_firewall
      when:
        - __kafka_connect_compared.components.kafka_firewall.steps.firewall_rules.held | default([]) | length > 0
        - not __kafka_connect_shares_host | bool

    - name: Set the log levels
      ansible.builtin.include_tasks: log_levels.yml

    - name: Apply the connectors and mirrors
      ansible.builtin.include_tasks: connectors.yml
  rescue:
    - name: Record the failure
      ansible.builtin.import_tasks: record_failure.yml
