---
# Part of site.yml and monitoring.yml. Read the monitoring hosts for the preflight, but only if the limit and the tags of the run include
# them.
- name: Find the ports of the lag exporters
  ansible.builtin.import_playbook: exporter_ports.yml

- name: Read the monitoring hosts
  hosts: monitoring
  gather_facts: false
  strategy: linear
  become: true
  tags: [exporters, monitoring]
  tasks:
    - name: Preflight | Read this monitoring host
      kraftops.kafka.host_info:
        questions: "{{ __kafka_model | kraftops.kafka.preflight_questions(inventory_hostname, 'monitoring') }}"
        roles: "{{ 'monitoring' | kraftops.kafka.tagged_components(ansible_run_tags, ansible_skip_tags) }}"
      register: __kafka_monitoring_report
      ignore_unreachable: true
