---
- name: Status | Read the state of the cluster from one of its nodes, a broker if possible
  kraftops.kafka.kafka_cluster_info:
    nodes: >-
      {{ __kafka_model | kraftops.kafka.cluster_nodes(
           __kafka_node.cluster, unavailable=__kafka_cluster.nodes | difference(__kafka_status_hosts.answered)) }}
  register: __kafka_status_cluster
  ignore_unreachable: true
  failed_when: false # the screen shows why, for example on a host that is not set up yet
