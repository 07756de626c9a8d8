---
# Set declared or temporary log levels on running nodes without a restart. Nodes change step by step; nodes that are down are skipped
# and reported. Connect workers get their declared levels, always live. See docs/log_levels.md.
#
# Options, for the command line (-e), with their defaults:
#   kafka_log_level_override  temporary levels by logger, as JSON: {"kafka.server": "DEBUG"}; {} removes all active overrides
#   kafka_log_level_ttl       how long temporary levels last; default: 1h
#   kafka_log_levels_max_ttl  maximum of kafka_log_level_ttl; default: 24h
#   kafka_log_levels_apply    live, or restart for a rolling restart afterwards; default: live
#   kafka_log_levels_serial   how many nodes change together in each step, as numbers or percentages; default: [1, 25%, 100%]
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Find the listeners of the nodes
  ansible.builtin.import_playbook: stages/find_listeners.yml

- name: Check every node before changing the first
  hosts: kafka
  become: true
  gather_facts: false
  strategy: linear
  tasks:
    - name: Read the levels
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_log_levels
        tasks_from: read.yml

    - name: Evaluate them
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_log_levels
        tasks_from: judge.yml

    # In the order of the inventory, which group_by does not keep.
    - name: Log levels | Continue with the hosts that answered
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_levels_read]
      loop: "{{ ansible_play_hosts_all | select('in', __kafka_levels_seen.reached) | list }}"
      changed_when: false
      run_once: true

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Set the levels, step by step
  hosts: kafka_levels_read
  become: true
  gather_facts: false
  strategy: linear
  # With --list-tasks there are no results to read it from.
  serial: "{{ hostvars[groups['kafka_levels_read'][0]].__kafka_check.log_levels.serial | default(1) }}"
  tasks:
    - name: Set the levels
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_log_levels
        tasks_from: set.yml

- name: Set the levels of the Connect workers
  hosts: "{{ groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  ignore_unreachable: true
  tasks:
    - name: Set the levels, or go on without this worker
      block:
        - name: Set the levels
          ansible.builtin.include_role:
            name: kraftops.kafka.kafka_connect
            tasks_from: log_levels.yml
      rescue:
        - name: Log levels | Record the failure
          ansible.builtin.set_fact:
            __kafka_worker_skipped: true

# Chosen from the command line when this file is parsed, because plays with only skipped tasks would take longer than the change.
# validate.yml refuses any other value.
- name: Verify, after a restart if asked
  ansible.builtin.import_playbook: >-
    {{ (kafka_log_levels_apply | default('live') == 'restart')
       | ternary('stages/log_levels_restart.yml', 'stages/log_levels_live.yml') }}

- name: Report
  hosts: kafka
  gather_facts: false
  strategy: linear
  tasks:
    - name: Report
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_log_levels
        tasks_from: report.yml

- name: Report on the Connect workers
  hosts: "{{ groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  gather_facts: false
  strategy: linear
  tasks:
    - name: Log levels | Fail if this worker was skipped
      kraftops.kafka.refuse:
        msg: "{{ inventory_hostname }}: the Connect worker was skipped (details above)."
        next_steps:
          - {text: "Set up and start the worker, which also sets its levels", playbook: connect}
      when: __kafka_worker_skipped is defined
