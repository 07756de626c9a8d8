---
# Set up the monitoring hosts. Failures here never stop changes of Kafka: they are recorded, and the report at the end fails, as for an
# unreachable host. Ansible ends the whole run if a play loses all its hosts, so the play includes an idle Kafka node.
- name: Set up monitoring
  hosts: >-
    {{ (groups['monitoring'] + (groups['kafka_checked'] | default([]) | reject('in', groups['monitoring']) | list)[:1])
       if groups['monitoring'] | default([]) else [] }}
  become: true
  gather_facts: false
  strategy: linear
  vars:
    __kafka_differing: >-
      {{ 'monitoring' | kraftops.kafka.tagged_components(['all']) | reject('eq', 'kafka_canary') | list
         | kraftops.kafka.differing_components(__kafka_compared | default({})) }}
    __kafka_firewall_closes: false # close_ports.yml does
    __kafka_exporters: "{{ 'monitoring' | kraftops.kafka.tagged_components(['exporters']) }}"
  tasks:
    - name: Set up this host
      when: inventory_hostname in groups['monitoring'] | default([])
      # The block has no tags, because its tasks would inherit both.
      block:
        - name: Monitoring | Set up the host's exporters
          kraftops.kafka.component:
            role: "{{ __kafka_differing | select('in', __kafka_exporters) | reject('eq', 'kafka_exporter') | list }}"
          tags: [exporters, monitoring]

        # It fails while it cannot reach Kafka, which is when the alerts are needed most.
        - name: Set up the lag exporter, or go on without it
          when: "'kafka_exporter' in __kafka_differing"
          tags: [exporters, monitoring]
          block:
            - name: Lag exporter | Set it up
              kraftops.kafka.component:
                role: kafka_exporter
          rescue:
            - name: Lag exporter | Record the failure
              ansible.builtin.set_fact:
                __kafka_monitoring_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"

        - name: Monitoring | Set up the servers
          kraftops.kafka.component:
            role: "{{ __kafka_differing | reject('in', __kafka_exporters + ['grafana']) | list }}"
          tags: [monitoring]

        - name: Set up Grafana
          ansible.builtin.include_role:
            name: kraftops.kafka.grafana
            tasks_from: set_up.yml
            apply: {tags: [monitoring]}
          when: "'grafana' in __kafka_differing"
          tags: [monitoring]
      rescue:
        - name: Monitoring | Record the failure
          ansible.builtin.set_fact:
            __kafka_monitoring_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
          tags: [exporters, monitoring]
