---
# The nodes of this cluster in the run. The first of them has the plan.
__kafka_space_hosts: "{{ __kafka_cluster.nodes | select('in', groups['kafka_checked']) | list }}"
__kafka_space_plan: "{{ hostvars[__kafka_space_hosts[0]].__kafka_space_planned }}"
__kafka_space_stops: "{{ inventory_hostname in __kafka_space_plan.stopping }}"
