---
- name: Create the missing topics through one broker
  # Before the first start there is no Kafka to compare with.
  when: inventory_hostname == __kafka_observer and __kafka_can_be_asked | bool
  block:
    - name: Topics | Create the missing topics
      kraftops.kafka.kafka_topics:
        bootstrap: "{{ __kafka_cluster.bootstrap }}"
        topics: "{{ kafka_topics }}"
        create_only: true
      register: __kafka_topics_created

    - name: Topics | Name the topics that differ
      kraftops.kafka.show_text:
        lines: "{{ __kafka_topics_created.summary | default(__kafka_topics_created.lines) }}"
  rescue:
    - name: Topics | Record the failure
      ansible.builtin.set_fact:
        __kafka_topics_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
