---
# Manage the declared topics through one broker of each cluster.
- name: Topics | Manage the declared topics
  kraftops.kafka.kafka_topics:
    bootstrap: "{{ __kafka_cluster.bootstrap }}"
    cluster: "{{ __kafka_cluster.name }}"
    topics: "{{ kafka_topics }}"
    allow_delete: "{{ 'true' in __kafka_deletable }}"
    confirm_delete: "{{ __kafka_deletable }}"
    confirm_data_loss: "{{ lookup('kraftops.kafka.confirmed', 'kafka_confirm_data_loss', cluster=__kafka_cluster.name) }}"
  vars:
    __kafka_deletable: "{{ lookup('kraftops.kafka.confirmed', 'kafka_topics_allow_delete', cluster=__kafka_cluster.name) }}"
  register: __kafka_topics_done
  failed_when: __kafka_topics_done is failed and 'next_steps' not in __kafka_topics_done
  when: inventory_hostname == __kafka_observer

- name: Topics | Fail with the way out
  kraftops.kafka.refuse:
    msg: "{{ __kafka_topics_done.msg }}"
    next_steps: "{{ __kafka_topics_done.next_steps }}"
  when: "'next_steps' in __kafka_topics_done"

- name: Topics | Show warnings and notes
  kraftops.kafka.show_text:
    lines: "{{ __kafka_topics_done.summary | default(__kafka_topics_done.lines) }}"
  when: __kafka_topics_done.lines | default([]) | length > 0
