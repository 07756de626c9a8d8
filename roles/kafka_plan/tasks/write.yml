---
- name: Plan | Write the plan as JSON
  kraftops.kafka.json_document:
    path: "{{ kafka_plan_file }}"
    content: "{{ __kafka_plan_document }}"
  vars:
    # Without the parts of the plan that are only for tasks.
    __kafka_plan_document:
      format: 1
      clusters: "{{ __kafka_plan.clusters }}"
      changed: "{{ __kafka_plan.changed }}"
      refused: "{{ __kafka_plan.refused }}"
      turns: "{{ __kafka_turns.first + __kafka_turns.last }}"
      batches: "{{ __kafka_turns.batches }}"
      pending: "{{ __kafka_turns.pending }}"
      left_alone: "{{ __kafka_preflight.left_alone }}"
  run_once: true
  when: kafka_plan_file | length > 0
