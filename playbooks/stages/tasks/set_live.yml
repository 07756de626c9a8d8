---
# What a plan changes before the first restart. Dynamic properties are then written to the files, so that they persist after a restart.
- name: Renew the lock
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_lock
    tasks_from: renew.yml
  when: inventory_hostname == ansible_play_batch[0]

- name: Publish the endpoints of the controllers
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_plan
    tasks_from: publish_controllers.yml

- name: Remove the registrations that an earlier run has left
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_roll
    tasks_from: unregister.yml
  vars:
    __kafka_former_controllers: "{{ __kafka_plan.unregister[__kafka_cluster.name] }}"
  when: __kafka_cluster.name in __kafka_plan.unregister and inventory_hostname == __kafka_observer

- name: Set dynamic properties
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_plan
    tasks_from: apply.yml

- name: Write them to the files
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka
    tasks_from: stage_properties.yml
