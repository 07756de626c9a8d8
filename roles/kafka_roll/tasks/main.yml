---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: rolling_restart
    unless: __kafka_preflight

# The steps before a node's restart; playbooks/stages/tasks/take_turn.yml has the whole turn.
- name: Pass the gate
  ansible.builtin.import_tasks: gate.yml

- name: Silence the node's alerts
  ansible.builtin.import_tasks: silence.yml
