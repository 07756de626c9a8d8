---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: remove
    unless: __kafka_preflight

- name: Remove | Read the state of the cluster from one of its nodes
  kraftops.kafka.kafka_cluster_info:
    nodes: "{{ __kafka_cluster_nodes }}"
  register: __kafka_health
  when: inventory_hostname == __kafka_observer

- name: Remove | Plan the removal
  ansible.builtin.set_fact:
    __kafka_removal: >-
      {{ __kafka_model | kraftops.kafka.removal_plan(hostvars, ansible_play_hosts_all, lookup('kraftops.kafka.confirmed', 'kafka_remove')) }}
  run_once: true

- name: Remove | Show the plan
  kraftops.kafka.show_text:
    lines: "{{ __kafka_removal.lines + __kafka_removal.problems }}"
  run_once: true

- name: Release the lock
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_lock
    tasks_from: release.yml
  when: __kafka_removal.problems | length > 0

- name: Remove | Stop if something is in the way
  kraftops.kafka.refuse:
    msg: "{{ __kafka_removal.problems | length }} problem(s) found, listed above. Nothing was changed."
    next_steps: "{{ __kafka_removal.next_steps }}"
  run_once: true
  when: __kafka_removal.problems | length > 0

- name: Remove | Group the nodes that leave
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: [kafka_leaving]
  loop: "{{ __kafka_removal.hosts }}"
  changed_when: false
  run_once: true
