---
- name: Plan | Compute the plan
  ansible.builtin.set_fact:
    __kafka_plan: >-
      {{ __kafka_model | kraftops.kafka.cluster_plans(
           hostvars, ansible_play_hosts_all, confirm=lookup('kraftops.kafka.confirmed', 'kafka_confirm_data_loss'),
           unmanaged=lookup('kraftops.kafka.confirmed', 'kafka_foreign_overrides'),
           everything=__kafka_request is defined or lookup('kraftops.kafka.confirmed', 'kafka_restart_all'),
           resume=__kafka_request | default('restart'),
           set_up=__kafka_set_up | default(true),
           upgrade=__kafka_upgrade | default(false), explain=__kafka_explain | default(false),
           old_clients=lookup('kraftops.kafka.confirmed', 'kafka_confirm_old_clients'),
           change_roles=lookup('kraftops.kafka.confirmed', 'kafka_change_roles'),
           digest_key=lookup('kraftops.kafka.digest_key')) }}
  run_once: true

- name: Plan | Order the turns
  ansible.builtin.set_fact:
    __kafka_turns: >-
      {{ __kafka_model | kraftops.kafka.roll_turns(
           hostvars, __kafka_plan.restart, most=kafka_roll_max_nodes | int, reboot=__kafka_request | default('') == 'reboot') }}
  run_once: true

- name: Form batches of brokers
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_roll
    tasks_from: plan_batches.yml
  loop: "{{ __kafka_turns.choices }}"
  loop_control: {loop_var: __kafka_choice, label: "{{ __kafka_choice.cluster }}"}
  run_once: true
