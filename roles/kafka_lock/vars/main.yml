---
__kafka_lock_path: /var/lib/kraftops/lock.json
# A caller may name the hosts whose clusters it changes (__kafka_lock_for), and the clusters that may be down (__kafka_lock_optional).
__kafka_lock_controllers: "{{ __kafka_model | kraftops.kafka.lock_hosts(__kafka_lock_for | default(ansible_play_hosts_all)) }}"
# Controllers that did not answer the preflight are not asked again at each turn, because each attempt would wait for the ssh timeout. If
# the run is limited to monitoring hosts, the preflight asks no node.
__kafka_lock_hosts: "{{ __kafka_lock_controllers | difference(__kafka_lock_silent) }}"
__kafka_lock_silent: >-
  {{ (__kafka_model.nodes | difference(__kafka_preflight.nodes) | difference(__kafka_preflight.left_alone))
     if (__kafka_preflight | default({'nodes': {}})).nodes else [] }}
# A run that changes no node or worker is blocked only by another run, not by dead controllers, so that monitoring can always be set up.
__kafka_lock_majority: >-
  {{ ansible_play_hosts_all | intersect(__kafka_model.nodes | list + groups | kraftops.kafka.connect_workers(hostvars | default({}))) | length > 0 }}
__kafka_lock_broken_clusters: "{{ kafka_break_lock if lookup('kraftops.kafka.confirmed', 'kafka_break_lock') else false }}"
__kafka_lock_verdict: >-
  {{ __kafka_model | kraftops.kafka.lock_verdict(
       __kafka_locks.results | default([]), [] if ansible_check_mode else __kafka_lock_controllers, majority=__kafka_lock_majority,
       broken=__kafka_lock_broken_clusters, optional=__kafka_lock_optional | default([])) }}
