---
__kafka_firewall_wanted: "{{ __kafka_model | kraftops.kafka.firewall_ports(inventory_hostname, __kafka_firewall_leaving | default([])) }}"
