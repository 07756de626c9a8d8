---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: balance
    unless: __kafka_model

# Report and restore the balance of partitions through one broker of each cluster. remove.yml sets __kafka_drain: it empties
# brokers through one that stays, evens out the others, and changes no replication factor.
- name: Balance | Report, and move partitions if requested
  kraftops.kafka.kafka_partition_balance:
    bootstrap: "{{ __kafka_cluster.bootstrap }}"
    cluster: "{{ __kafka_cluster.name }}"
    names: "{{ dict(__kafka_mates | map(attribute='node_id') | map('string') | zip(__kafka_cluster.brokers)) }}"
    execute: >-
      {{ __kafka_drain.execute if __kafka_drain is defined
         else lookup('kraftops.kafka.confirmed', 'kafka_balance_execute', cluster=__kafka_cluster.name) }}
    cancel: "{{ __kafka_drain is not defined and lookup('kraftops.kafka.confirmed', 'kafka_balance_cancel', cluster=__kafka_cluster.name) }}"
    drain: "{{ __kafka_drain.brokers if __kafka_drain is defined else kafka_balance_drain }}"
    exclude_brokers: "{{ kafka_balance_exclude_brokers }}"
    exclude_topics: "{{ kafka_balance_exclude_topics }}"
    topics: "{{ [] if __kafka_drain is defined else kafka_topics }}"
    replication_factor: "{{ 0 if __kafka_drain is defined else __kafka_cluster.replication_factor }}"
    tolerance: "{{ kafka_balance_tolerance }}"
    traffic_seconds: "{{ kafka_balance_traffic_seconds }}"
    throttle: "{{ kafka_balance_throttle }}"
    batch: "{{ kafka_balance_batch }}"
    network: "{{ kafka_balance_network }}"
    exporters: "{{ dict(__kafka_cluster.brokers | zip(__kafka_cluster.brokers | map('extract', __kafka_exporters))) }}"
  vars:
    __kafka_mates: "{{ __kafka_cluster.brokers | map('extract', __kafka_model.nodes) | list }}"
    __kafka_exporters: "{{ (__kafka_model | kraftops.kafka.scrape_targets(hostvars)).exporters }}"
  register: __kafka_balance
  failed_when: __kafka_balance is failed and (__kafka_drain is defined or 'next_steps' not in __kafka_balance)
  when: inventory_hostname == (__kafka_drain.through if __kafka_drain is defined else __kafka_observer)

- name: Balance | Show
  kraftops.kafka.show_text:
    lines: "{{ __kafka_balance.lines }}"
  when: "'lines' in __kafka_balance"

# Only a failure has a message. remove.yml has next steps of its own.
- name: Balance | End with the next step
  kraftops.kafka.refuse:
    fail: "{{ 'msg' in __kafka_balance }}"
    msg: "{{ __kafka_balance.msg | default('') }}"
    next_steps: "{{ __kafka_balance.next_steps | default([__kafka_execution]) }}"
  vars:
    __kafka_execution:
      text: To execute the plan for {{ __kafka_cluster.name }}{{ ', run this without --check' if ansible_check_mode else '' }}
      playbook: balance
      instead: true
      variables: {kafka_balance_execute: "{{ __kafka_cluster.name }}"}
  when:
    - __kafka_drain is not defined
    - "'next_steps' in __kafka_balance or __kafka_balance.planned | default(false) or __kafka_balance.leftovers | default([]) | length > 0"
