---
# The node whose tasks read the other nodes of its cluster, and its latest decision about which brokers may start.
__kafka_start_reader: "{{ __kafka_cluster.nodes | select('in', ansible_play_hosts_all) | first }}"
__kafka_round: "{{ hostvars[__kafka_start_reader].__kafka_starts }}"
__kafka_start_elects: "{{ __kafka_round.notes is defined and not ansible_check_mode }}"
