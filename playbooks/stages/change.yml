---
# Change running nodes as planned: first the live changes, then a rolling restart for the others.
- name: Apply live changes
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.changing_hosts(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Set dynamic properties
      ansible.builtin.include_tasks: tasks/set_live.yml
      when: __kafka_plan.changed and not __kafka_plan.refused

    - name: Change | Group the nodes up to the last controller
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_roll_first]
      loop: "{{ __kafka_turns.first }}"
      changed_when: false

    - name: Change | Group the remaining brokers
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_roll_last]
      loop: "{{ __kafka_turns.last | reject('in', __kafka_turns.together) | list }}"
      changed_when: false

    - name: Change | Group the brokers that restart in batches
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_roll_together]
      loop: "{{ __kafka_turns.together }}"
      changed_when: false

- name: Note a requested restart
  ansible.builtin.import_playbook: note_request.yml

- name: Restart one node at a time
  hosts: "{{ groups['kafka_roll_first'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  serial: 1
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Take the node's turn
      ansible.builtin.include_tasks: tasks/take_turn.yml

- name: Restart the deferred controllers
  hosts: "{{ groups['kafka_roll_deferred'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  serial: 1
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Take the node's turn
      ansible.builtin.include_tasks: tasks/take_turn.yml

- name: Restart the remaining brokers
  hosts: "{{ groups['kafka_roll_last'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  serial: 1
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Take the node's turn
      ansible.builtin.include_tasks: tasks/take_turn.yml

- name: Restart brokers in batches
  hosts: "{{ groups['kafka_roll_together'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  # Ansible repeats the last size, and would take 0 for all remaining hosts.
  serial: >-
    {{ (hostvars[groups['kafka_roll_together'][0]].__kafka_turns.batches | map(attribute='hosts') | map('length') | list
        if 'kafka_roll_together' in groups else []) + [1] }}
  tags: [kafka]
  vars:
    __kafka_batch: "{{ __kafka_turns.batches | map(attribute='hosts') | select('contains', inventory_hostname) | first }}"
  tasks:
    - name: Take the batch's turn
      ansible.builtin.include_tasks: tasks/take_batch.yml

- name: Restart the brokers that had to leave their batch
  hosts: "{{ groups['kafka_roll_apart'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  serial: 1
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Take the node's turn
      ansible.builtin.include_tasks: tasks/take_turn.yml

- name: Note that a requested restart is complete
  ansible.builtin.import_playbook: note_request.yml
  vars:
    __kafka_request_state: absent

- name: Record new addresses
  ansible.builtin.import_playbook: record_addresses.yml

- name: Remove dynamic values that were needed until the restart
  ansible.builtin.import_playbook: settle.yml
