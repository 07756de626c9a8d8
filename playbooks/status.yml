---
# Show the clusters on one screen. Changes nothing.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Read the hosts
  ansible.builtin.import_playbook: stages/read_hosts.yml
  vars:
    __kafka_with_status: true

- name: Select the nodes that answered
  hosts: kafka
  gather_facts: false
  strategy: linear
  tasks:
    - name: Status | Continue with the nodes that answered
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_seen]
      loop: "{{ ansible_play_hosts | select('in', __kafka_preflight.nodes) | list }}"
      changed_when: false
      run_once: true

- name: Find changes that wait for a restart
  hosts: kafka_seen
  become: true
  gather_facts: false
  strategy: linear
  tasks:
    - name: Status | Compare Kafka's files
      kraftops.kafka.component_info:
        digest_key: "{{ lookup('kraftops.kafka.digest_key') }}"
        roles: [kafka]
        # Properties are compared one by one, and Kafka reloads its other files while it runs.
        files: [/etc/kafka/jvm.options, /etc/systemd/system/kafka.service]
      register: __kafka_compared

    - name: Read what the nodes have
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_plan
        tasks_from: read_nodes.yml

    - name: Status | Find changes that wait for a restart
      ansible.builtin.set_fact:
        __kafka_status_waiting: >-
          {{ (__kafka_model | kraftops.kafka.cluster_plans(
               hostvars, ansible_play_hosts, upgrade=true,
               digest_key=lookup('kraftops.kafka.digest_key'))).waiting }}
      run_once: true

- name: Read the clusters
  hosts: "{{ (groups['kafka'] | default([]) | kraftops.kafka.status_hosts(hostvars | default({}))).readers }}"
  gather_facts: false
  strategy: linear
  become: true
  tasks:
    - name: Read
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_status
        tasks_from: read_cluster.yml

- name: Show the clusters
  hosts: kafka
  gather_facts: false
  strategy: linear
  tasks:
    - name: Status
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_status
        tasks_from: show.yml
