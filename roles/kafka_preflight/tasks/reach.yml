---
# Add the hosts that answer to the group kafka_reached. Each cluster of the play needs one of its brokers there.
- name: Reach | Read this host
  kraftops.kafka.host_info:
  register: __kafka_report
  ignore_unreachable: true

- name: Reach | Add it to the group
  ansible.builtin.group_by:
    key: kafka_reached
  changed_when: false
  when: "'report' in __kafka_report"

- name: Reach | Use the listeners that the nodes have
  ansible.builtin.set_fact:
    __kafka_model: "{{ __kafka_model | kraftops.kafka.current_model(hostvars) }}"
  run_once: true
  no_log: true

- name: Reach | Fail if no broker of a cluster can be reached
  kraftops.kafka.refuse:
    msg: "No broker of cluster {{ __kafka_cluster_name }} can be reached. Nothing was changed."
    next_steps:
      - {text: "Make at least one broker's host reachable, then run again", playbook: again}
  vars:
    __kafka_cluster_name: "{{ __kafka_model.nodes[inventory_hostname].cluster }}"
  when: __kafka_model.clusters[__kafka_cluster_name].brokers | intersect(groups['kafka_reached'] | default([])) | length == 0
