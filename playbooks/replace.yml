---
# Start nodes with new disks, or on new hosts, under their old ids: -e kafka_replace=<host>,<host>. Run it again to resume. See
# docs/nodes.md.
- name: Check which node is replaced
  hosts: all:localhost
  gather_facts: false
  strategy: linear
  become: false
  any_errors_fatal: true
  tags: [always]
  vars:
    __kafka_replaced: "{{ lookup('kraftops.kafka.confirmed', 'kafka_replace') }}"
  tasks:
    - name: Replace | Check the name of the node
      ansible.builtin.assert:
        that: __kafka_replaced.split(',') is subset(groups['kafka'] | default([]))
        fail_msg: >-
          kafka_replace = {{ __kafka_replaced }}: must be hosts of group kafka. Nothing was changed.
          Use -e kafka_replace=<host>; a value in the inventory is ignored.
        quiet: true
      run_once: true

- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check which nodes take part
  hosts: kafka:monitoring
  gather_facts: false
  strategy: linear
  become: false
  any_errors_fatal: true
  tags: [always]
  vars:
    __kafka_replaced: "{{ lookup('kraftops.kafka.confirmed', 'kafka_replace').split(',') }}"
    __kafka_members: >-
      {{ __kafka_replaced | map('extract', __kafka_model.nodes, 'cluster') | map('extract', __kafka_model.clusters, 'nodes') | flatten }}
  tasks:
    - name: Replace | Check that the other nodes take part
      kraftops.kafka.refuse:
        msg: The other nodes must take part in this run, because only they know whether their copies are complete. Nothing was changed.
        next_steps: [{text: "Run again without --limit, or with a limit that includes the whole cluster", playbook: again, limit: all}]
      run_once: true
      when: __kafka_members is not subset(ansible_play_hosts_all)

    - name: Replace | Group the nodes that are replaced
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_replaced]
      loop: "{{ __kafka_replaced }}"
      changed_when: false
      run_once: true

- name: Set up the node
  ansible.builtin.import_playbook: kafka.yml
  vars:
    __kafka_backup_reason: replace

- name: Wait for the copies of its replicas
  hosts: "{{ groups['kafka_checked'] | default([]) | select('in', groups['kafka_replaced'] | default([])) | list }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [kafka]
  tasks:
    - name: Wait until the node is back
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: wait.yml
