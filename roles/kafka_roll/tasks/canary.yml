---
# A broker can be in sync although no client can use it: brokers talk to each other on another listener.
- name: Canary | Probe the brokers as a client
  kraftops.kafka.kafka_canary_gate:
    cluster: "{{ __kafka_cluster.name }}"
    node_id: "{{ __kafka_node.node_id }}"
    gate: "{{ __kafka_canary_gate }}"
    failed_before: "{{ __canary_failed_before | default([]) }}"
    on_failure: "{{ kafka_roll_canary }}"
  delegate_to: "{{ __kafka_model.monitoring | first }}"
  register: __canary_round
  # Kafka does not depend on the monitoring host.
  any_errors_fatal: false # otherwise Ansible silently ends the play, although the error is ignored
  ignore_unreachable: true

- name: Canary | Remember the brokers that fail already
  ansible.builtin.set_fact:
    __canary_failed_before: "{{ __canary_round.failing | default([]) }}"
  when: __kafka_canary_gate == 'before'

- name: Canary | Report what was not checked, or does not stop the run
  kraftops.kafka.show_text:
    lines: "{{ __canary_round.notes | default(['canary: ' ~ __kafka_model.monitoring | first ~ ' cannot be reached, so nothing was checked']) }}"
  when: __kafka_canary_gate == 'after' and __canary_round.notes | default('unreachable') | length > 0
