---
# Run by one host of a cluster, with __kafka_start_moment. Changes nothing.
- name: Start | Choose whom to ask
  ansible.builtin.set_fact:
    __kafka_start_question: >-
      {{ __kafka_model | kraftops.kafka.start_plan(hostvars, inventory_hostname, ansible_play_hosts_all, __kafka_start_moment, 'partitions') }}

- name: Start | Ask a broker which partitions wait for the others
  kraftops.kafka.kafka_offline_info:
    bootstrap: "{{ __kafka_start_question.bootstrap }}"
    starting: "{{ __kafka_start_question.starting }}"
    restarting: "{{ __kafka_start_question.restarting }}"
    timeout: "{{ __kafka_start_question.timeout }}"
  delegate_to: "{{ __kafka_start_question.through or inventory_hostname }}"
  register: __kafka_exposed
  when: __kafka_start_question.through | length > 0 and __kafka_start_question.bootstrap | length > 0

- name: Start | Read that from the metadata log if no broker answers
  kraftops.kafka.kafka_offline_info:
    bootstrap: []
    metadata_log_dir: "{{ item.directory }}"
    starting: "{{ __kafka_start_question.starting }}"
    restarting: "{{ __kafka_start_question.restarting }}"
    timeout: "{{ __kafka_start_question.timeout }}"
  delegate_to: "{{ item.host }}"
  loop: "{{ __kafka_start_question.logs if __kafka_exposed.reason | default('not asked') else [] }}"
  loop_control:
    label: "{{ item.host }}"
  register: __kafka_recorded

- name: Start | Choose the disks to read
  ansible.builtin.set_fact:
    __kafka_start_question: >-
      {{ __kafka_model | kraftops.kafka.start_plan(hostvars, inventory_hostname, ansible_play_hosts_all, __kafka_start_moment, 'copies') }}

- name: Start | Read the copies of those partitions
  kraftops.kafka.kafka_replica_info:
    directories: "{{ item.directories }}"
    partitions: "{{ __kafka_start_question.partitions }}"
    cluster_id: "{{ __kafka_start_question.cluster_id }}"
  delegate_to: "{{ item.host }}"
  loop: "{{ __kafka_start_question.brokers }}"
  loop_control:
    label: "{{ item.host }}"
  register: __kafka_copies

- name: Start | Ask the guard
  ansible.builtin.set_fact:
    __kafka_starts: >-
      {{ __kafka_model | kraftops.kafka.start_plan(
           hostvars, inventory_hostname, ansible_play_hosts_all, __kafka_start_moment, 'verdict',
           confirmed=lookup('kraftops.kafka.confirmed', 'kafka_confirm_data_loss')) }}
