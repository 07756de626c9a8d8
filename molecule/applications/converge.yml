---
- name: Set up the cluster and its monitoring
  ansible.builtin.import_playbook: ../../site.yml

- name: Prepare the first node, which runs the applications and the probe of the cluster
  hosts: node-1
  gather_facts: false
  tasks:
    - name: Converge | Install Kafka Streams
      kraftops.kafka.artifact_install:
        component: kafka_streams
        version: 4.3.2
        source: "{{ kafka_artifacts }}"

    - name: Converge | Run the probe at the pace of the alerts
      kraftops.kafka.config_files:
        directories: [{ path: /etc/systemd/system/kafka-probe.timer.d }]
        files:
          - path: /etc/systemd/system/kafka-probe.timer.d/quick.conf
            content: "[Timer]\nOnUnitInactiveSec=4\n"

    - name: Converge | Load the timer
      ansible.builtin.systemd_service:
        daemon_reload: true
