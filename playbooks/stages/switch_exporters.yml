---
# When monitoring_tls changes, the exporters of all nodes restart together, right before Prometheus learns their new protocol. So it misses no more
# than their restart. One play, because each task ends on all nodes before the next one begins on the monitoring hosts.
- name: Switch the exporters between HTTP and TLS
  hosts: >-
    {{ (groups['monitoring'] | default([]) + __kafka_switching) | unique if __kafka_switching else [] }}
  become: true
  gather_facts: false
  strategy: linear
  vars:
    __kafka_switching: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.differing_hosts(hostvars | default({}), 'monitoring') }}"
  tasks:
    - name: Switch the exporter, or follow the exporters
      block:
        - name: Exporters | Restart node_exporter
          kraftops.kafka.component:
            role: node_exporter
            stage: service
          register: __kafka_exporters_started
          when: inventory_hostname in groups['kafka_checked']
          tags: [exporters]

        - name: Exporters | Tell Prometheus
          kraftops.kafka.component:
            role: prometheus
          when: inventory_hostname in groups['monitoring'] | default([])
          tags: [monitoring]
      rescue:
        - name: Exporters | Record the failure
          ansible.builtin.set_fact:
            __kafka_exporters_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
          tags: [exporters, monitoring]
