---
# When a majority of the controllers has lost its disks for good: show which copy of the metadata log is the best, and what a recovery loses.
# Recovers the quorum only with -e kafka_recover_from=<host>. Run it again to resume: each step depends on what the hosts say now. See
# docs/backup.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Look at the quorum
  hosts: kafka
  become: true
  gather_facts: false
  strategy: linear
  tags: [kafka]
  tasks:
    - name: Recovery
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_recovery

    # Not the hosts of other clusters: one that does not answer would end the next play after the controllers have stopped.
    - name: Recovery | Group the hosts of the cluster
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_recovering]
      loop: "{{ __kafka_recovery.hosts | select('in', ansible_play_hosts) | list }}"
      changed_when: false
      run_once: true

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml
  when: lookup('kraftops.kafka.confirmed', 'kafka_recover_from') | length > 0

- name: Recover the quorum
  hosts: "{{ groups['kafka_recovering'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Restore the lost controllers
      ansible.builtin.include_tasks: stages/tasks/restore_quorum.yml
      when: __kafka_recovery.confirmed and __kafka_recovery.source | length > 0 and not ansible_check_mode

    - name: Start the controllers
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_recovery
        tasks_from: start.yml
      when: __kafka_recovery.confirmed and not ansible_check_mode

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
  when: lookup('kraftops.kafka.confirmed', 'kafka_recover_from') | length > 0

- name: Show the next step
  hosts: kafka
  gather_facts: false
  strategy: linear
  become: false
  tags: [kafka]
  tasks:
    - name: Recovery | Show the next step
      kraftops.kafka.refuse:
        next_steps: "{{ __kafka_recovery.next_steps }}"
        fail: false
      run_once: true
      when: __kafka_recovery is defined and not (__kafka_recovery.confirmed and ansible_check_mode)
