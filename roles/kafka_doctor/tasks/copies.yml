---
- name: Doctor | Ask which partitions wait for the stopped brokers
  kraftops.kafka.kafka_offline_info:
    starting: "{{ __kafka_question.starting }}"
    bootstrap: "{{ __kafka_question.bootstrap }}"
    metadata_log_dir: "{{ __kafka_question.metadata_log_dir | default(omit) }}"
  vars:
    __kafka_question: "{{ __kafka_copy_questions.partitions[inventory_hostname] }}"
  register: __kafka_waiting
  when: inventory_hostname in __kafka_copy_questions.partitions

- name: Doctor | Choose the disks to read
  ansible.builtin.set_fact:
    __kafka_copy_questions: "{{ __kafka_model | kraftops.kafka.doctor_copies(hostvars, ansible_play_hosts_all) }}"
  run_once: true

- name: Doctor | Read the copies of those partitions
  kraftops.kafka.kafka_replica_info:
    directories: "{{ __kafka_question.directories }}"
    partitions: "{{ __kafka_question.partitions }}"
    cluster_id: "{{ __kafka_question.cluster_id }}"
  vars:
    __kafka_question: "{{ __kafka_copy_questions.copies[inventory_hostname] }}"
  register: __kafka_waiting_copies
  when: inventory_hostname in __kafka_copy_questions.copies
