---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: site

- name: Firewall | Open the ports
  kraftops.kafka.component:
    role: kafka_firewall
  vars:
    __kafka_firewall_closes: false
