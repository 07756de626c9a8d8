---
# Alertmanager is called from a monitoring host, which can reach its own instance without an open port, or else from the node.
__kafka_silence_host: "{{ (__kafka_model.monitoring + [inventory_hostname]) | first }}"
__kafka_silencers: "{{ __kafka_model.alertmanagers if kafka_roll_silenced_alerts else [] }}"
# A broker's health gate runs on another broker, if there is one; the gate for a dedicated controller runs on its own host.
# In a found cluster, a dedicated controller has no login for the brokers, so its gate runs on a broker too.
# The brokers of a batch use different hosts, because sshd limits the sessions that open at the same time.
__kafka_turn_hosts: "{{ __kafka_batch | default([inventory_hostname]) }}"
__kafka_gate_hosts: "{{ __kafka_cluster.brokers | reject('in', __kafka_turn_hosts + __kafka_absent) | list or [inventory_hostname] }}"
__kafka_gate_host: >-
  {{ __kafka_gate_hosts[__kafka_turn_hosts.index(inventory_hostname) % __kafka_gate_hosts | length]
     if 'broker' in __kafka_node.roles or __kafka_cluster.security == 'found' else inventory_hostname }}
