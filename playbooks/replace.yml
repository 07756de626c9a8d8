---
# Start a node with new disks, or on a new host, under its old id: -e kafka_replace=<host>. Run it again to resume. See docs/lifecycle.md.
- name: Check which node is replaced
  hosts: all:localhost
  gather_facts: false
  become: false
  any_errors_fatal: true
  tags: [always]
  vars:
    __kafka_replaced: "{{ lookup('kraftops.kafka.confirmed', 'kafka_replace') }}"
  tasks:
    - name: Replace | Check the name of the node
      ansible.builtin.assert:
        that: __kafka_replaced in groups['kafka'] | default([])
        fail_msg: >-
          kafka_replace = {{ __kafka_replaced }}: must be one host of group kafka. Nothing was changed.
          Use -e kafka_replace=<host>; in the inventory, it does not count.
        quiet: true
      run_once: true

- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check which nodes take part
  hosts: kafka:monitoring
  gather_facts: false
  become: false
  any_errors_fatal: true
  tags: [always]
  vars:
    __kafka_members: "{{ __kafka_model.clusters[__kafka_model.nodes[kafka_replace].cluster].nodes }}"
  tasks:
    - name: Replace | Check that the other nodes take part
      ansible.builtin.assert:
        that: __kafka_members | difference(ansible_play_hosts_all) | length == 0
        fail_msg: >-
          Only the other nodes know whether their copies are complete. Run again without --limit, or with the whole cluster in it.
          Nothing was changed.
        quiet: true
      run_once: true

- name: Set up the node
  ansible.builtin.import_playbook: kafka.yml
  vars:
    __kafka_backup_reason: replace

- name: Wait for the copies of its replicas
  hosts: "{{ groups['kafka_checked'] | default([]) | select('==', kafka_replace | default('')) | list }}"
  become: true
  gather_facts: false
  tags: [kafka]
  tasks:
    - name: Wait until the node is back
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: wait.yml
