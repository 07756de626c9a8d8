---
# The part of a turn after the gate, for a node that goes alone and for each broker of a batch.
- name: Silence its alerts
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_roll
    tasks_from: silence.yml

- name: Restart with the new files, or roll back
  block:
    - name: Restart
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka
        tasks_from: restart.yml

    - name: Wait until the node is back
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: wait.yml

    - name: Check that clients can log in
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: canary.yml
      vars:
        __kafka_canary_gate: back
      when: __kafka_cluster.canary and 'broker' in __kafka_node.roles and not ansible_check_mode
  rescue:
    - name: Roll back
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka
        tasks_from: rollback.yml

- name: Forget the directories that have left
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_start
    tasks_from: forget.yml
  when: __kafka_decision.has_former is defined and not ansible_check_mode

- name: Restart | Reserve space in the node's new directories
  kraftops.kafka.disk_reserve:
    directories: "{{ __kafka_reserve_directories }}"
    size: "{{ kafka_disk_reserve | string }}"
    acknowledged: "{{ kafka_acknowledged_warnings | default([]) }}"
  when: __kafka_disks | length > 0

- name: Return its leaders
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_roll
    tasks_from: return_leaders.yml

- name: Check that clients can write and read
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_roll
    tasks_from: canary.yml
  vars:
    __kafka_canary_gate: after
  when: __kafka_cluster.canary and not ansible_check_mode

- name: End the silence
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_roll
    tasks_from: unsilence.yml

- name: Remove its registration as a controller
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_roll
    tasks_from: unregister.yml
  vars:
    __kafka_former_controllers: ["{{ __kafka_node.node_id }}"]
  when: inventory_hostname in __kafka_plan.leaving_quorum
