---
# Manage the users, ACLs and quotas of kafka_users, kafka_acls and kafka_quotas. Undeclared ones are only reported. site.yml does this too.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Find the brokers that answer
  ansible.builtin.import_playbook: stages/reach.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Manage the declared users
  hosts: "{{ groups['kafka_reached'] | default([]) | kraftops.kafka.secured_brokers(hostvars | default({})) }}"
  gather_facts: false
  strategy: linear
  become: true
  tasks:
    - name: Users
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_users
        tasks_from: manage.yml

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml

- name: Check the logins that the brokers accept
  hosts: kafka_reached
  gather_facts: false
  strategy: linear
  become: true
  any_errors_fatal: true
  tasks:
    - name: Users
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_users
        tasks_from: check_logins.yml

- name: Say what was done
  hosts: kafka_reached
  gather_facts: false
  strategy: linear
  tasks:
    - name: Users | Say what was done
      kraftops.kafka.show_text:
        lines: >-
          {{ __kafka_model.nodes[inventory_hostname].cluster }}: users, ACLs and quotas
          {{ ('would be' if ansible_check_mode else 'were') ~ ' changed as listed above' if __kafka_users_done is changed
             else 'are as declared; nothing was changed' }}.{{
             ' Note the exceptions above.' if __kafka_users_done.has_notes | default(false) or __kafka_users_check.unchecked else '' }}
      when: __kafka_users_done is defined

    - name: Users | Name the clusters without users
      kraftops.kafka.show_text:
        lines: "{{ item }}: has no TLS, so it has no users; nothing was changed."
      loop: "{{ __kafka_model.clusters.values() | rejectattr('has_users') | map(attribute='name') | list }}"
      run_once: true
