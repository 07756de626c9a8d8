---
# After the monitoring hosts, which are needed most when these fail: Ansible ends the whole run if a play loses all its hosts.
- name: Set up the exporters beside a Kafka that is only monitored
  hosts: "{{ groups['kafka_external'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [exporters]
  tasks:
    - name: External | Fail if the host did not answer
      kraftops.kafka.refuse:
        msg: "{{ inventory_hostname }} did not answer, so its exporters were left unchanged. Run again when it is back."
        next_steps:
          - {text: "Make the hosts reachable, then run again", playbook: again}
      when: "'report' not in __kafka_components_report"

    - name: External | Set up the exporters
      kraftops.kafka.component:
        role: "{{ 'kafka_external' | kraftops.kafka.tagged_components(['all']) }}"
      vars:
        __kafka_report: "{{ __kafka_components_report }}"

    - name: Show the line for Kafka
      ansible.builtin.import_role:
        name: kraftops.kafka.jmx_exporter
        tasks_from: show_line.yml
