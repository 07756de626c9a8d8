---
# Manage the users, ACLs and quotas of kafka_users, kafka_acls and kafka_quotas. Undeclared ones are never changed. site.yml does this too.
- name: Check the inventory
  ansible.builtin.import_playbook: validate.yml

- name: Find the brokers that answer
  ansible.builtin.import_playbook: stages/reach.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Manage the declared users
  hosts: "{{ groups['kafka_reached'] | default([]) | kraftops.kafka.secured_brokers(hostvars | default({})) }}"
  gather_facts: false
  become: true
  tasks:
    - name: Users
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_users

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
