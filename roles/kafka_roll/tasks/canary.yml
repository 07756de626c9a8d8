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
  throttle: 1 # the rounds of a batch would read each other's messages and commits
  # Kafka does not depend on the monitoring host.
  any_errors_fatal: false # otherwise Ansible silently ends the play, although the error is ignored
  ignore_unreachable: true
  failed_when: false
  ignore_errors: true # failed_when does not apply to Ansible's own errors, as on a full disk

# Only a verdict has `failing`. A canary that cannot run says nothing about the brokers, and must not roll a healthy one back.
- name: Canary | Fail if clients cannot use the cluster
  ansible.builtin.fail:
    msg: "{{ __canary_round.msg }}"
  when: __canary_round.failing is defined and __canary_round.msg is defined

- name: Canary | Remember the brokers that fail already
  ansible.builtin.set_fact:
    __canary_failed_before: "{{ __canary_round.failing | default([]) }}"
  when: __kafka_canary_gate == 'before'

- name: Canary | Report what was not checked, or does not stop the run
  kraftops.kafka.show_text:
    lines: "{{ __canary_round.notes | default([__canary_unchecked]) }}"
  vars:
    __canary_unchecked: "canary: cannot run on {{ __kafka_model.monitoring | first }}, so nothing was checked: {{ __canary_round.msg | default('no answer') }}"
  when: __canary_round.notes is not defined or (__kafka_canary_gate == 'after' and __canary_round.notes | length > 0)
