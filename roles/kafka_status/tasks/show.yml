---
- name: Status | Show
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.cluster_status(hostvars, ansible_play_hosts_all)).lines }}"
  run_once: true
