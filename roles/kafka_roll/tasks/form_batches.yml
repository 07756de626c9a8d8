---
# One host does this for all __kafka_candidates. Without an answer, they restart one at a time, so no failure here ends the run.
- name: Ask which brokers can restart together
  vars:
    __kafka_batch_question: "{{ __kafka_model | kraftops.kafka.batch_question(hostvars, __kafka_candidates) }}"
  any_errors_fatal: false # otherwise Ansible silently ends the play, although the error is ignored
  ignore_unreachable: true
  # failed_when does not apply to Ansible's own errors, as on a full disk.
  ignore_errors: true # noqa: ignore-errors
  block:
    - name: Batch | Measure the network links of the brokers
      kraftops.kafka.kafka_link_info:
        exporters: "{{ __kafka_batch_question.exporters }}"
      delegate_to: "{{ __kafka_batch_question.observer }}"
      register: __kafka_links
      failed_when: false

    - name: Batch | Find the brokers that can restart together
      kraftops.kafka.kafka_restart_batches:
        nodes: "{{ __kafka_model | kraftops.kafka.cluster_nodes(__kafka_batch_question.cluster, unavailable=__kafka_batch_question.unavailable) }}"
        candidates: "{{ __kafka_candidates }}"
        size: "{{ __kafka_batch_question.size }}"
        links: "{{ __kafka_links.links | default({}) }}"
        gate: "{{ __kafka_batch is defined }}"
        strict: "{{ kafka_roll_strict }}"
        unsafe_topics: "{{ kafka_roll_unsafe_topics }}"
      delegate_to: "{{ __kafka_candidates | first }}"
      register: __kafka_formed
      failed_when: false
