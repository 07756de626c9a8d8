---
# One round of elections. A partition that has got a leader may let a held broker start, and its copies may then be elected too.
- name: Recovery | Find the partitions without a leader
  kraftops.kafka.kafka_offline_info:
    bootstrap: "{{ __kafka_cluster.bootstrap }}"
  register: __kafka_offline
  when: inventory_hostname == __kafka_observer

- name: Recovery | Read how far the copies on this host reach
  kraftops.kafka.kafka_replica_info:
    directories: "{{ __kafka_node.log_dirs }}"
    partitions: "{{ hostvars[__kafka_observer].__kafka_offline.names }}"
    cluster_id: "{{ hostvars[__kafka_observer].__kafka_offline.cluster_id }}"
  register: __kafka_replicas

- name: Recovery | Choose the best copies
  ansible.builtin.set_fact:
    __kafka_election: >-
      {{ __kafka_model | kraftops.kafka.election_plan(
           hostvars, ansible_play_hosts, __kafka_without,
           confirmed=lookup('kraftops.kafka.confirmed', 'kafka_confirm_data_loss')) }}
  run_once: true

- name: Recovery | Show the copies
  kraftops.kafka.show_text:
    lines: "{{ __kafka_election.lines + __kafka_election.problems }}"
  run_once: true

- name: Recovery | Stop if an election is not safe
  kraftops.kafka.refuse:
    msg: "{{ __kafka_election.problems | length }} problem(s) found, listed above. No leader was elected."
    next_steps: "{{ __kafka_election.next_steps }}"
  run_once: true
  when: __kafka_election.problems | length > 0

- name: Elect through one broker
  when:
    - __kafka_election.leaders | length > 0
    - __kafka_election.cluster == __kafka_cluster.name and inventory_hostname == __kafka_observer
  block:
    - name: Recovery | Let the best copies lead
      kraftops.kafka.kafka_unclean_election:
        bootstrap: "{{ __kafka_cluster.bootstrap }}"
        leaders: "{{ __kafka_election.leaders }}"
        without: "{{ __kafka_election.without }}"

    - name: Recovery | Show the outcome
      kraftops.kafka.show_text:
        lines: ["{{ 'No leader was elected, because of --check.' if ansible_check_mode else __kafka_election.after }}"]

- name: Start the brokers that an earlier run has held back
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_start
    tasks_from: release.yml
  when: __kafka_election.cluster == __kafka_cluster.name and __kafka_election.held | length > 0 and not ansible_check_mode

- name: Go on while something changes
  ansible.builtin.include_tasks: partitions.yml
  when: not ansible_check_mode and (__kafka_election.leaders | length > 0 or __kafka_election.held != __kafka_still_held)
  vars:
    __kafka_still_held: >-
      {{ (__kafka_model | kraftops.kafka.election_plan(
            hostvars, ansible_play_hosts, __kafka_without)).held }}
