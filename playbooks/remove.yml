---
# Remove nodes from their cluster, with their replicas moved to the others: -e kafka_remove=<host>,<host>. Run it again to resume; with
# --check it only shows the steps. See docs/nodes.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check the hosts
  ansible.builtin.import_playbook: stages/preflight.yml
  vars:
    __kafka_leaving: "{{ lookup('kraftops.kafka.confirmed', 'kafka_remove') }}"

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Plan the removal
  hosts: kafka_checked
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Plan
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_removal

- name: Back up before the removal
  ansible.builtin.import_playbook: stages/back_up.yml
  vars:
    __kafka_backup_reason: remove

- name: Move the replicas to the other brokers
  hosts: kafka_checked
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Drain
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_removal
        tasks_from: drain.yml
      when:
        - inventory_hostname == __kafka_removal.through
        - __kafka_removal.drain | length > 0

- name: Prepare the cluster for the stop
  hosts: kafka_checked
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Leave
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_removal
        tasks_from: leave.yml
      when: inventory_hostname == __kafka_removal.through

- name: Stop the nodes
  hosts: "{{ groups['kafka_leaving'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Silence their alerts
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: silence.yml

    - name: Stop
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_removal
        tasks_from: stop.yml

- name: Remove the registrations
  hosts: kafka_checked
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Unregister
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_removal
        tasks_from: unregister.yml
      when: inventory_hostname == __kafka_removal.through

- name: Close the ports of the nodes that have left, and to them
  hosts: "{{ groups['kafka_checked'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [kafka]
  tasks:
    - name: Close
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_firewall
        tasks_from: close.yml
      vars:
        __kafka_firewall_leaving: "{{ __kafka_removal.hosts }}"
      when:
        - kafka_firewall_enabled | default(false) | bool
        - __kafka_model.nodes[inventory_hostname].cluster == __kafka_removal.cluster

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
