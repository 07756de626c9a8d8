---
# A step runs only if the one before it has passed. None fails, so that the run can always lift the denial and print the way out.
- name: Switch-over | Carry out the steps
  ignore_unreachable: true
  delegate_to: "{{ __kafka_switch_worker }}"
  block:
    - name: Switch-over | Check both clusters, or cancel
      kraftops.kafka.kafka_switch_over:
        step: "{{ 'cancel' if __kafka_switch_cancels | bool else 'inspect' }}"
        mirror: "{{ __kafka_switch.mirror }}"
        confirmed: "{{ __kafka_switch_confirmed }}"
        secured: "{{ __kafka_switch.source_brokers | length > 0 }}"
        source: "{{ __kafka_switch_sources[0][1] | default({}) }}"
        target: "{{ __kafka_switch_targets[0] | default({}) }}"
        lags: "{{ __kafka_switch_healths | selectattr('lag', 'defined') | map(attribute='lag') | list }}"
        compare_all: "{{ kafka_switch_over_compare_all }}"
      register: __kafka_switch_inspected
      failed_when: false

    - name: Switch-over | Deny writes on the source
      kraftops.kafka.kafka_write_denial:
        bootstrap: "{{ __kafka_model.clusters[__kafka_switch.source].bootstrap }}"
        mirror: "{{ __kafka_switch_name }}"
        topics: "{{ __kafka_switch_inspected.fence }}"
      delegate_to: "{{ __kafka_switch_broker }}"
      register: __kafka_switch_denied
      failed_when: false
      when: __kafka_switch_proceeds | bool and __kafka_switch_sources | length > 0

    - name: Switch-over | Wait for the last messages, and stop the mirror
      kraftops.kafka.kafka_switch_over:
        step: stop
        mirror: "{{ __kafka_switch.mirror }}"
        confirmed: "{{ __kafka_switch_confirmed }}"
        source: "{{ __kafka_switch_denied }}"
        inspected: "{{ __kafka_switch_inspected }}"
      register: __kafka_switch_stopped
      failed_when: false
      when:
        - __kafka_switch_proceeds | bool
        - __kafka_switch_denied is skipped or __kafka_switch_denied.passed is defined or __kafka_switch_inspected.is_lost

    - name: Switch-over | Commit the offsets on the target
      kraftops.kafka.kafka_switch_over:
        step: commit
        mirror: "{{ __kafka_switch.mirror }}"
        confirmed: "{{ __kafka_switch_confirmed }}"
        inspected: "{{ __kafka_switch_inspected }}"
      register: __kafka_switch_committed
      failed_when: false
      when: __kafka_switch_stopped.passed | default(false)

    - name: Switch-over | Allow writes on the source again
      kraftops.kafka.kafka_write_denial:
        bootstrap: "{{ __kafka_model.clusters[__kafka_switch.source].bootstrap }}"
        mirror: "{{ __kafka_switch_name }}"
        state: absent
      delegate_to: "{{ __kafka_switch_broker }}"
      register: __kafka_switch_lifted
      failed_when: false
      when: __kafka_switch_lifts | bool

- name: Switch-over | Show the result
  kraftops.kafka.show_text:
    title: "Mirror {{ __kafka_switch.mirror }}:"
    lines: "{{ __kafka_switch_results | map(attribute='lines', default=[]) | flatten | unique }}"

- name: Switch-over | Fail if a step has not passed
  kraftops.kafka.refuse:
    msg: "{{ (__kafka_switch_failures | map(attribute='msg') | list + __kafka_switch_warnings) | join('\n') }}"
    next_steps: "{{ __kafka_switch_failures[0].next_steps | default(__kafka_switch_ways_out) }}"
  vars:
    __kafka_switch_warnings: >-
      {{ ['If a switch-over has denied writes on the source, they are still denied.']
         if __kafka_switch.source_brokers and __kafka_switch_lifted.passed is undefined and not ansible_check_mode else [] }}
    __kafka_switch_ways_out:
      - {text: When the workers and brokers answer, playbook: again}
      - text: Only if no application uses the target yet, give up and allow writes on the source
        playbook: again
        variables: {kafka_switch_over_cancel: "{{ __kafka_switch.target }}"}
  # A lost source may have failed to deny writes.
  when: __kafka_switch_failures | length > 0 and not __kafka_switch_committed.passed | default(false)
