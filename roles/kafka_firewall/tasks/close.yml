---
- name: Firewall | Read which nodes the cluster has
  kraftops.kafka.kafka_cluster_info:
    nodes: "{{ __kafka_model | kraftops.kafka.cluster_nodes(__kafka_model.nodes[inventory_hostname].cluster) }}"
  register: __kafka_firewall_cluster
  when:
    - inventory_hostname in __kafka_model.nodes
    - inventory_hostname not in __kafka_firewall_leaving | default([])
    - not ansible_check_mode # no node has left then

- name: Firewall | Fail if a node of the cluster would be cut off
  ansible.builtin.fail:
    msg: "{{ __kafka_firewall_obstacle }}"
  vars:
    __kafka_firewall_obstacle: >-
      {{ __kafka_model | kraftops.kafka.firewall_obstacle(
           inventory_hostname, __kafka_firewall_cluster.summary | default({}), __kafka_firewall_leaving | default([])) }}
  when:
    - __kafka_firewall_cluster is not skipped
    - __kafka_firewall_obstacle | length > 0

- name: Firewall | Close the ports
  kraftops.kafka.component:
    role: kafka_firewall
  vars:
    __kafka_firewall_opens: false
