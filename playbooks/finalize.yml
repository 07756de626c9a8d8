---
# After an upgrade: show which features the new version adds, what each means, and whether it can be undone. Finalizes them only with
# -e kafka_finalize=<release>, such as 4.4. With kraft.version instead, a static quorum becomes dynamic. See docs/kafka_upgrade.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check the hosts
  ansible.builtin.import_playbook: stages/preflight.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml
  when: lookup('kraftops.kafka.confirmed', 'kafka_finalize') | length > 0

- name: Finalize the features
  hosts: kafka_checked
  become: true
  gather_facts: false
  strategy: linear
  tags: [kafka]
  tasks:
    - name: Features
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_features

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
  when: lookup('kraftops.kafka.confirmed', 'kafka_finalize') | length > 0
