---
__kafka_firewall_wanted: >-
  {{ __kafka_model | kraftops.kafka.firewall_ports(
       inventory_hostname, __kafka_firewall_leaving | default([]), without_worker=__kafka_worker_retired is defined) }}
