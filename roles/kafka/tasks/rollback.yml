---
# For a node that did not come back healthy with its new files. An adopted node goes back to its previous unit.
- name: Rollback | Restore the previous files
  kraftops.kafka.config_files:
    digest_key: "{{ __kafka_digest_key }}"
    files: "{{ __kafka_turn.previous | default([]) }}"
  register: __kafka_turn_failed

- name: Rollback | Derive the logins of the tools from these files
  kraftops.kafka.component:
    role: kafka
    stage: secrets
  when: __kafka_cluster.security == 'found' and not __kafka_predecessor

- name: Move the metadata log back
  when: __kafka_disks.moves_metadata | default(false) and not ansible_check_mode
  block:
    - name: Rollback | Stop Kafka
      kraftops.kafka.kafka_stop:

    - name: Rollback | Move the metadata log back
      kraftops.kafka.kafka_directories:
        stage: stopped

- name: Rollback | Restart Kafka with them
  kraftops.kafka.kafka_restart:
    unit: "{{ __kafka_predecessor.unit | default(omit) }}"
    replaces: "{{ 'kafka.service' if __kafka_predecessor else omit }}"
    user: "{{ __kafka_predecessor.user | default(omit) }}"
    directories: "{{ __kafka_data_directories if __kafka_predecessor else [] }}"
  register: __kafka_turn_back
  failed_when: false
  when: __kafka_turn_failed.written | length > 0 or __kafka_predecessor or __kafka_not_rebooted | bool

- name: Rollback | Wait until the node is ready
  kraftops.kafka.kafka_node_ready:
    node_id: "{{ __kafka_node.node_id }}"
    controller: "{{ __kafka_controller_address }}"
    broker: "{{ __kafka_broker_address }}"
    log: "{{ __kafka_node.app_log_dir }}/server.log"
    unit: "{{ __kafka_predecessor.unit | default(omit) }}"
    timeout: "{{ kafka_start_timeout }}"
    stall_timeout: "{{ kafka_start_stall_timeout }}"
  register: __kafka_turn_again
  failed_when: false
  when: __kafka_turn_failed.written | length > 0 or __kafka_predecessor or __kafka_not_rebooted | bool

- name: Rollback | Fail if the host was not rebooted
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} was not rebooted (details above). Kafka had been stopped for the reboot, and
      {{ 'is serving again' if __kafka_turn_again.cluster_id is defined else 'is still not ready: ' ~
         __kafka_turn_back.msg | default(__kafka_turn_again.msg, true) }}. No further host was rebooted.
  when: __kafka_not_rebooted | bool

- name: Rollback | Fail if there was nothing to roll back
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} did not come back healthy (details above). Its files had not changed, so there was nothing to roll back.
      {{ __kafka_nothing_further }}
  when: not __kafka_turn_failed.written and not __kafka_predecessor

- name: Rollback | Fail if the node is still not ready
  ansible.builtin.fail:
    msg: >-
      Rolled back {{ inventory_hostname }} to its previous files, but it is still not ready:
      {{ __kafka_turn_back.msg | default(__kafka_turn_again.msg, true) }} {{ __kafka_nothing_further }} Reverted: {{ __kafka_turn_reverted }}
  when: __kafka_turn_again.cluster_id is not defined

- name: Rollback | Fail after the rollback
  ansible.builtin.fail:
    msg: >-
      Rolled back {{ inventory_hostname }} to its previous files; the node is serving again. {{ __kafka_nothing_further }}
      Reverted: {{ __kafka_turn_reverted }}
