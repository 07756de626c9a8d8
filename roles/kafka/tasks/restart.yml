---
- name: Restart | Write the files
  kraftops.kafka.config_files:
    digest_key: "{{ __kafka_digest_key }}"
    files: "{{ __kafka_turn_files }}"
    keep: /var/lib/kraftops/previous
    # After a first turn that has added directories, a rollback must keep them: they have the replicas by now.
    keep_for: "{{ __kafka_restart.ended | default(__kafka_rebooted.elapsed) | default(__kafka_loaded.state.invocation) | default('') }}"
  register: __kafka_turn

- name: Restart | Derive the logins of the tools from these files
  kraftops.kafka.component:
    role: kafka
    stage: secrets
  when: __kafka_cluster.security == 'found' and not __kafka_predecessor

- name: Change the directories
  when: (__kafka_disks | length > 0 or __kafka_is_short | bool) and not ansible_check_mode
  block:
    - name: Restart | Stop Kafka
      kraftops.kafka.kafka_stop:

    # With the mark of a clean shutdown, Kafka would go on counting on the copies in a directory that has failed.
    - name: Restart | Prepare the directories
      kraftops.kafka.kafka_directories:
        stage: stopped
        emptied: "{{ __kafka_emptied }}"
        unclean: "{{ __kafka_is_short | bool or __kafka_leaving_dirs | difference(__kafka_emptied) | length > 0 }}"

- name: Restart | Format added directories
  kraftops.kafka.kafka_storage:
    stage: formatted
    decision: "{{ __kafka_format | combine(__kafka_decision.added) }}"
    java: "{{ __kafka_java }}"
    class_path: "{{ __kafka_class_path }}"
    config: /etc/kafka/server.properties
  when: __kafka_decision.added.format != 'none'

- name: Restart | Set aside copies that have lost their oldest segments
  kraftops.kafka.kafka_cut_copies:
    node_id: "{{ __kafka_node.node_id }}"
    bootstrap: "{{ __kafka_cluster.bootstrap | reject('eq', __kafka_broker_address) | list }}"
  when: __kafka_broker_address | length > 0 and not __kafka_predecessor and not ansible_check_mode

- name: Restart | Restart Kafka
  kraftops.kafka.kafka_restart:
    replaces: "{{ __kafka_predecessor.unit | default(omit) }}"
    directories: "{{ __kafka_data_directories if __kafka_predecessor else [] }}"
  register: __kafka_restart
  when: not __kafka_reboot | default(false)

- name: Restart | Reboot the host
  ansible.builtin.include_tasks: reboot.yml
  when: __kafka_reboot | default(false)

- name: Restart | Wait until the node is ready
  kraftops.kafka.kafka_node_ready:
    node_id: "{{ __kafka_node.node_id }}"
    controller: "{{ __kafka_controller_address }}"
    broker: "{{ __kafka_broker_address }}"
    log: "{{ __kafka_node.app_log_dir }}/server.log"
    timeout: "{{ kafka_start_timeout }}"
    stall_timeout: "{{ kafka_start_stall_timeout }}"
    since: "{{ __kafka_restart.ended | default(omit) }}"
  register: __kafka_turn_ready

- name: Repeat the elections that a broker with other directories has missed
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_start
    tasks_from: elect.yml
  when: __kafka_disks | length > 0
