---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: logs
    unless: __kafka_model

# Collect the events of a time range from Kafka's own logs of all hosts in one file on this machine. Changes nothing on any host.
- name: Logs | Compute the time range
  ansible.builtin.set_fact:
    __kafka_logs_window: >-
      {{ {'minutes': kafka_logs_minutes, 'since': kafka_logs_since, 'until': kafka_logs_until}
         | kraftops.kafka.log_window(now().timestamp()) }}
    __kafka_logs_dest: "{{ kafka_logs_file or (lookup('ansible.builtin.env', 'PWD') ~ '/kafka-logs-' ~ now(utc=true, fmt='%Y%m%dT%H%M%SZ') ~ '.log') }}"
  run_once: true

- name: Logs | Fail if the time range is invalid
  ansible.builtin.assert:
    that: __kafka_logs_window.problems | length == 0
    fail_msg: "{{ __kafka_logs_window.problems }}"
    quiet: true
  run_once: true

- name: Logs | Collect
  block:
    - name: Logs | Create a temporary folder on this machine
      ansible.builtin.tempfile:
        state: directory
        prefix: kafka-logs-
      register: __kafka_logs_folder
      delegate_to: localhost
      # The inventory's ansible_become outranks the keyword. -e outranks this too, but becoming oneself needs no sudo.
      vars: &without_sudo
        ansible_become: false
        ansible_become_user: "{{ lookup('ansible.builtin.env', 'USER') }}"
      run_once: true
      changed_when: false
      check_mode: false

    - name: Logs | Fetch
      kraftops.kafka.kafka_log_fetch:
        directory: "{{ __kafka_node.app_log_dir }}"
        logs: "{{ __kafka_log_config.logs }}"
        since: "{{ __kafka_logs_window.since }}"
        until: "{{ __kafka_logs_window.until if __kafka_logs_window.until is not none else omit }}"
        max_bytes: "{{ kafka_logs_max_bytes }}"
        dest: "{{ __kafka_logs_folder.path }}"
      register: __kafka_logs_fetched
      failed_when: false
      ignore_unreachable: true

    - name: Logs | Merge
      kraftops.kafka.kafka_log_merge:
        folder: "{{ __kafka_logs_folder.path }}"
        dest: "{{ __kafka_logs_dest }}"
        since: "{{ __kafka_logs_window.since }}"
        fetched: "{{ (hostvars | kraftops.kafka.fetched_logs(ansible_play_hosts_all)).fetched }}"
        missing: "{{ (hostvars | kraftops.kafka.fetched_logs(ansible_play_hosts_all)).missing }}"
      register: __kafka_logs_merged
      delegate_to: localhost
      vars: *without_sudo
      run_once: true
  always:
    - name: Logs | Remove the temporary folder
      ansible.builtin.file:
        path: "{{ __kafka_logs_folder.path }}"
        state: absent
      delegate_to: localhost
      vars: *without_sudo
      run_once: true
      changed_when: false
      check_mode: false
      when: __kafka_logs_folder.path is defined

- name: Logs | Show
  kraftops.kafka.show_text:
    lines: "{{ [__kafka_logs_window.text] + __kafka_logs_merged.lines }}"
  run_once: true

- name: Logs | Fail if hosts are missing
  ansible.builtin.fail:
    msg: "The logs of {{ __kafka_logs_missing | length }} hosts are missing (reasons above): {{ __kafka_logs_missing | join(', ') }}."
  vars:
    __kafka_logs_missing: "{{ (hostvars | kraftops.kafka.fetched_logs(ansible_play_hosts_all)).missing.keys() | list }}"
  run_once: true
  when: __kafka_logs_missing | length > 0
