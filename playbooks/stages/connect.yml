---
# Set up the workers of Kafka Connect, and what they run. This comes after all work on Kafka, so that no worker can stop that. A failure is
# recorded, and the report at the end fails and prints the ways out. The role is included, so a run without workers does not load it.
- name: Check the workers
  hosts: "{{ groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  check_mode: "{{ ansible_check_mode or __kafka_only_plan | default(false) }}"
  tags: [connect]
  tasks:
    - name: Connect
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_connect
        tasks_from: preflight.yml
      vars:
        __kafka_steps_wait: true

- name: Set up the workers
  hosts: >-
    {{ groups | kraftops.kafka.connect_workers(hostvars | default({})) | map('extract', hostvars | default({}))
       | rejectattr('__kafka_connect_undone', 'defined')
       | map(attribute='inventory_hostname') | list }}
  become: true
  gather_facts: false
  strategy: linear
  check_mode: "{{ ansible_check_mode or __kafka_only_plan | default(false) }}"
  tags: [connect]
  tasks:
    - name: Connect
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_connect
        tasks_from: set_up.yml
      vars:
        __kafka_steps_wait: true

# `resume` sorts after `restart`. That worker goes first, because its files may be broken.
- name: Restart one worker at a time
  hosts: >-
    {{ groups | kraftops.kafka.connect_workers(hostvars | default({})) | map('extract', hostvars | default({}))
       | rejectattr('__kafka_connect_undone', 'defined')
       | selectattr('__kafka_connect_state.need', 'defined') | selectattr('__kafka_connect_state.need', 'in', ['resume', 'restart'])
       | sort(attribute='__kafka_connect_state.need', reverse=true) | map(attribute='inventory_hostname') | list }}
  become: true
  gather_facts: false
  strategy: linear
  serial: 1
  check_mode: "{{ ansible_check_mode or __kafka_only_plan | default(false) }}"
  tags: [connect]
  tasks:
    - name: Connect
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_connect
        tasks_from: roll.yml
      vars:
        __kafka_steps_wait: true

- name: Apply log levels, connectors and mirrors
  hosts: >-
    {{ groups | kraftops.kafka.connect_workers(hostvars | default({})) | map('extract', hostvars | default({}))
       | rejectattr('__kafka_connect_undone', 'defined')
       | map(attribute='inventory_hostname') | list }}
  become: true
  gather_facts: false
  strategy: linear
  check_mode: "{{ ansible_check_mode or __kafka_only_plan | default(false) }}"
  tags: [connect]
  tasks:
    - name: Connect
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_connect
        tasks_from: finish.yml
      vars:
        __kafka_steps_wait: true
