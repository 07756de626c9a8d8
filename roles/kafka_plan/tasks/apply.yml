---
# Dynamic properties are set through the admin API, once per cluster.

# This file tells a later plan which dynamic values are managed, even if no other file has them any more. Keys are recorded before they
# are set, because an interrupted or failed run could not add them afterwards.
- name: Apply | Record the keys to set
  kraftops.kafka.config_files:
    files:
      - path: /etc/kafka/dynamic-keys
        content: "{{ lookup('kraftops.kafka.template_text', 'dynamic-keys.j2') }}"
  register: __kafka_live_claimed
  vars:
    __kafka_dynamic_keys: "{{ __kafka_plan.claimed[inventory_hostname] }}"
  when: inventory_hostname in __kafka_plan.claimed

- name: Apply | Set dynamic properties
  kraftops.kafka.kafka_configs:
    digest_key: "{{ __kafka_digest_key }}"
    nodes: "{{ __kafka_cluster_nodes }}"
    operations: "{{ __kafka_operations }}"
    secrets: "{{ __kafka_secret_names }}"
  delegate_to: "{{ inventory_hostname if __kafka_reaches_brokers | bool else __kafka_informant or inventory_hostname }}"
  register: __kafka_live_set
  vars:
    __kafka_operations: "{{ __kafka_plan.clusters[__kafka_cluster.name].phases[0].operations }}"
  when:
    - inventory_hostname == __kafka_observer
    - __kafka_operations | length > 0

- name: Apply | Show the nodes that did not answer
  kraftops.kafka.show_text:
    lines: "{{ __kafka_live_set.notes }}"
  when: __kafka_live_set.notes | default([]) | length > 0

- name: Apply | Record the managed keys
  kraftops.kafka.config_files:
    files:
      - path: /etc/kafka/dynamic-keys
        content: "{{ lookup('kraftops.kafka.template_text', 'dynamic-keys.j2') }}"
  register: __kafka_live_noted
  vars:
    __kafka_dynamic_keys: "{{ __kafka_plan.dynamic_keys[inventory_hostname] }}"
  when: inventory_hostname in __kafka_plan.dynamic_keys
