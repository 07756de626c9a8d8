---
# The tools log in as the nodes do. If that did not work, a node could be stopped, but not be checked afterwards.
- name: Rights | Log in as the node does
  kraftops.kafka.kafka_rights_info:
    nodes: "{{ __kafka_cluster_nodes }}"
    node_id: "{{ __kafka_node.node_id }}"
  register: __kafka_rights
  when: __kafka_cluster.security == 'found' and __kafka_predecessor | length > 0

- name: Rights | Stop before any node is stopped
  kraftops.kafka.refuse:
    msg: "{{ __kafka_problems | join(' ') }} No node was stopped."
    next_steps:
      - {text: "Correct these problems, then run again", playbook: again}
  vars:
    __kafka_problems: "{{ ansible_play_hosts | map('extract', hostvars, '__kafka_rights') | map(attribute='problems', default=[]) | flatten }}"
  run_once: true
  when: __kafka_problems | length > 0
