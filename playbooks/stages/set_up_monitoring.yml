---
# Set up the monitoring hosts. Failures here never stop changes of Kafka: they are recorded, and the report at the end fails, as for an
# unreachable host. Ansible ends the whole run if a play loses all its hosts, so the play includes an idle Kafka node.
- name: Set up monitoring
  hosts: >-
    {{ (groups['monitoring'] + (groups['kafka_checked'] | default([]) | reject('in', groups['monitoring']) | list)[:1])
       if groups['monitoring'] | default([]) else [] }}
  become: true
  gather_facts: false
  vars:
    # Also true if the host could not be compared.
    __kafka_differs: "{{ (__kafka_compared.components | default({}))[__kafka_role].changed | default(true) }}"
  tasks:
    - name: Set up this host
      when: inventory_hostname in groups['monitoring'] | default([])
      # The block has no tags, because its tasks would inherit both.
      block:
        - name: Set up the exporters
          ansible.builtin.include_role:
            name: "kraftops.kafka.{{ __kafka_role }}"
            apply: {tags: [exporters, monitoring]}
          loop: [monitoring, node_exporter]
          loop_control: {loop_var: __kafka_role}
          when: __kafka_differs
          tags: [exporters, monitoring]

        # It fails while it cannot reach Kafka, which is when the alerts are needed most.
        - name: Set up the lag exporter, or go on without it
          tags: [exporters, monitoring]
          block:
            - name: Set up the lag exporter
              ansible.builtin.include_role:
                name: kraftops.kafka.kafka_exporter
                apply: {tags: [exporters, monitoring]}
              vars: {__kafka_role: kafka_exporter}
              when: __kafka_differs
          rescue:
            - name: Lag exporter | Record the failure
              ansible.builtin.set_fact:
                __kafka_monitoring_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"

        # Grafana keeps its password and data sources in its database, so its role asks it each time.
        - name: Set up monitoring
          ansible.builtin.include_role:
            name: "kraftops.kafka.{{ __kafka_role }}"
            apply: {tags: [monitoring]}
          loop: [alertmanager, prometheus, grafana]
          loop_control: {loop_var: __kafka_role}
          when: __kafka_differs
          tags: [monitoring]
      rescue:
        - name: Monitoring | Record the failure
          ansible.builtin.set_fact:
            __kafka_monitoring_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
          tags: [exporters, monitoring]
