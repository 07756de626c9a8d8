---
# Clusters without a kafka_exporter_port of their own keep the port that they have on the first monitoring host. That host is read even if
# it is outside the limit, because the others scrape it. If it does not answer, the preflight reports that.
- name: Find the ports of the lag exporters
  hosts: kafka:monitoring
  gather_facts: false
  strategy: linear
  become: true
  tags: [exporters, monitoring]
  tasks:
    - name: Ports | Keep those that the clusters have
      run_once: true
      when:
        - __kafka_model.numbered_exporters | length > 0
        - __kafka_model.monitoring | intersect(ansible_play_hosts_all) | length > 0
      block:
        - name: Ports | Read the files of the exporters
          ansible.builtin.slurp:
            src: /etc/kafka_exporter/{{ item }}.toml
          loop: "{{ __kafka_model.numbered_exporters }}"
          delegate_to: "{{ __kafka_model.monitoring | first | default(inventory_hostname) }}"
          register: __kafka_exporter_configs
          failed_when: false
          ignore_unreachable: true

        - name: Ports | Use them
          ansible.builtin.set_fact:
            __kafka_model: "{{ __kafka_model | kraftops.kafka.with_exporter_ports(__kafka_exporter_configs.results) }}"
          no_log: true
