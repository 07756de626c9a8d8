---
# Report the balance of partitions over the brokers, and plan how to restore it. Moves nothing without -e kafka_balance_execute=true.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Find the brokers that answer
  ansible.builtin.import_playbook: stages/reach.yml

# Two runs that move partitions would remove each other's throttles, and a rolling restart would stop the moves.
- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml
  when: query('kraftops.kafka.confirmed', 'kafka_balance_execute', 'kafka_balance_cancel') is any

- name: Report and plan, and move partitions if requested
  hosts: kafka_reached
  gather_facts: false
  strategy: linear
  become: true
  tags: [kafka]
  tasks:
    - name: Balance
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_balance

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
  when: query('kraftops.kafka.confirmed', 'kafka_balance_execute', 'kafka_balance_cancel') is any
