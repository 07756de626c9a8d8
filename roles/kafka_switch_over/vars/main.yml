---
__kafka_switch_name: "{{ __kafka_switch.target }}:{{ __kafka_switch.mirror }}"
__kafka_switch_cancels: "{{ lookup('kraftops.kafka.confirmed', 'kafka_switch_over_cancel', cluster=__kafka_switch.target) }}"
__kafka_switch_confirmed:
  kafka_confirm_gaps: "{{ lookup('kraftops.kafka.confirmed', 'kafka_confirm_gaps', cluster=__kafka_switch.target) }}"
  kafka_confirm_mirror: "{{ lookup('kraftops.kafka.confirmed', 'kafka_confirm_mirror', cluster=__kafka_switch.target) }}"
  kafka_confirm_repeats: "{{ lookup('kraftops.kafka.confirmed', 'kafka_confirm_repeats', cluster=__kafka_switch.target) }}"
  kafka_confirm_source_lost: "{{ lookup('kraftops.kafka.confirmed', 'kafka_confirm_source_lost', cluster=__kafka_switch.target) }}"

# The hosts that have answered. If none has, the first one is asked again, and its error is shown.
__kafka_switch_healths: "{{ __kafka_switch.workers | map('extract', hostvars, '__kafka_switch_health') | list }}"
__kafka_switch_worker: >-
  {{ (__kafka_switch.workers | zip(__kafka_switch_healths) | selectattr('1.passed', 'defined') | selectattr('1.passed') | map('first') | list
      + __kafka_switch.workers)[0] }}
__kafka_switch_sources: >-
  {{ __kafka_switch.source_brokers | zip(__kafka_switch.source_brokers | map('extract', hostvars, '__kafka_switch_access'))
     | selectattr('1.passed', 'defined') | map('list') | list }}
__kafka_switch_broker: "{{ (__kafka_switch_sources | map('first') | list + __kafka_switch.source_brokers + [inventory_hostname])[0] }}"
__kafka_switch_targets: >-
  {{ __kafka_switch.target_brokers | map('extract', hostvars, '__kafka_switch_access') | selectattr('passed', 'defined') | list }}

# A finished switch-over proceeds too: its source may have come back.
__kafka_switch_proceeds: "{{ __kafka_switch_inspected.passed | default(false) and not ansible_check_mode and not __kafka_switch_cancels | bool }}"
__kafka_switch_phase: "{{ (__kafka_switch_inspected if __kafka_switch_stopped is skipped else __kafka_switch_stopped).phase | default('') }}"
# A run that ends while the mirror still copies was refused. Once the mirror may have stopped, new messages would be stranded on the source.
__kafka_switch_lifts: >-
  {{ (__kafka_switch.source_brokers | length > 0 and __kafka_switch_phase != 'done' and __kafka_switch_inspected.is_used is undefined)
     if __kafka_switch_cancels | bool else (__kafka_switch_sources | length > 0 and __kafka_switch_phase == 'copying' and not ansible_check_mode) }}
__kafka_switch_results: >-
  {{ [__kafka_switch_inspected, __kafka_switch_denied, __kafka_switch_stopped, __kafka_switch_committed, __kafka_switch_lifted]
     | reject('skipped') | list }}
__kafka_switch_failures: >-
  {{ __kafka_switch_results | selectattr('passed', 'defined') | rejectattr('passed') | list
     + __kafka_switch_results | selectattr('passed', 'undefined') | list }}
