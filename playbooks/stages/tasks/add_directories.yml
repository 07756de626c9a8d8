---
# Replicas can only move to a directory that the process has. So the broker takes a first turn with both its old and its new ones.
- name: Disks | Keep the old directories for one restart
  ansible.builtin.set_fact:
    __kafka_declared_model: "{{ __kafka_model }}"
    __kafka_model: >-
      {{ __kafka_model | kraftops.kafka.with_log_dirs(
           inventory_hostname, __kafka_model.nodes[inventory_hostname].log_dirs + __kafka_plan.disks[inventory_hostname].kept_meanwhile) }}
  no_log: true

- name: Take a turn with all directories
  ansible.builtin.include_tasks: take_turn.yml

- name: Disks | Go on with the declared directories
  ansible.builtin.set_fact:
    __kafka_model: "{{ __kafka_declared_model }}"
  no_log: true
