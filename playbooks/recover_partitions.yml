---
# When partitions are offline because the broker with their last in-sync copy has lost it, or a part of it: show how far each copy
# reaches, and what may be lost. Lets the best ones lead only with -e kafka_recover_without=<host>. Run it again to resume.
# See docs/data_safety.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Find the brokers that answer
  ansible.builtin.import_playbook: stages/reach.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml
  when: lookup('kraftops.kafka.confirmed', 'kafka_recover_without') | length > 0

- name: Recover the partitions
  hosts: "{{ groups['kafka_reached'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Recovery
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_recovery
        tasks_from: partitions.yml

    - name: Outcome
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_recovery
        tasks_from: end_partitions.yml

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
  when: lookup('kraftops.kafka.confirmed', 'kafka_recover_without') | length > 0
