---
# When disks are full, even if no node runs: shorten the retention as kafka_topics declares it, and lead back to a healthy cluster.
# Needs -e kafka_confirm_data_loss=<topic>. Run it again to resume. See docs/full_disks.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check the hosts
  ansible.builtin.import_playbook: stages/preflight.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Plan how to free space
  hosts: "{{ groups['kafka_checked'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Plan
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_free_space
        tasks_from: plan.yml

- name: Free space
  hosts: "{{ [] if ansible_check_mode else groups['kafka_checked'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Space
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_free_space

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
