---
# Back up the Kafka nodes, except their messages, on their own hosts and, with -e kafka_backup_dir=<folder>, on this machine too. See
# docs/backup.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Find the listeners of the nodes
  ansible.builtin.import_playbook: stages/find_listeners.yml

- name: Select the nodes that answered
  hosts: kafka
  gather_facts: false
  strategy: linear
  tasks:
    - name: Backup | Continue with the nodes that answered
      ansible.builtin.group_by:
        key: kafka_found
      changed_when: false
      when: "'report' in __kafka_report"

- name: Back up the Kafka nodes
  hosts: "{{ groups['kafka_found'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  tasks:
    - name: Backup
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_backup

- name: Name the nodes that are missing
  hosts: kafka
  gather_facts: false
  strategy: linear
  vars:
    __kafka_backup_missing: "{{ ansible_play_hosts | difference(groups['kafka_found'] | default([])) }}"
  tasks:
    - name: Backup | Fail if a node did not answer
      kraftops.kafka.refuse:
        msg: "These hosts did not answer, so they were not backed up: {{ __kafka_backup_missing | join(', ') }}."
        next_steps:
          - {text: "Make these hosts reachable, then back them up too", playbook: again, limit: "{{ __kafka_backup_missing | sort | join(',') }}"}
      run_once: true
      when: __kafka_backup_missing | length > 0
