---
- name: Run the workers' probe at the pace of the alerts
  hosts: kafka_connect
  gather_facts: false
  tasks:
    - name: Converge | Shorten the timer
      kraftops.kafka.config_files:
        directories: [{ path: /etc/systemd/system/kafka_connect_probe.timer.d }]
        files:
          - path: /etc/systemd/system/kafka_connect_probe.timer.d/quick.conf
            content: "[Timer]\nOnUnitInactiveSec=5\n"

    - name: Converge | Load the timer
      ansible.builtin.systemd_service:
        daemon_reload: true
