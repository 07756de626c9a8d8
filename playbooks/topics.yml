---
# Manage the topics declared in kafka_topics. Undeclared topics are never changed.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Find the brokers that answer
  ansible.builtin.import_playbook: stages/reach.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Manage the declared topics
  hosts: kafka_reached
  gather_facts: false
  strategy: linear
  become: true
  tags: [kafka]
  tasks:
    - name: Topics
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_topics
        tasks_from: manage.yml

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
