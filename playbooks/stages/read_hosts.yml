---
# Read and check every node, regardless of tags and limit. Changes nothing. Also checks monitoring hosts if preflight_monitoring.yml has
# read them.
- name: Read the Kafka hosts
  hosts: "{{ 'kafka' | kraftops.kafka.preload_model(groups, hostvars | default({})) }}"
  gather_facts: false
  strategy: linear
  become: true
  # Without any_errors_fatal, which would end the play at the first unreachable host, although that is ignored here and reported below.
  tags: [always]
  tasks:
    - name: Read the hosts
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_preflight
        tasks_from: read.yml

- name: Read the hosts outside the limit
  hosts: "{{ groups['kafka'] if ansible_limit is defined else [] }}"
  gather_facts: false
  strategy: linear
  become: true
  tags: [always]
  tasks:
    - name: Read the hosts
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_preflight
        tasks_from: read_others.yml

# On all hosts, because a run may be limited to monitoring hosts.
- name: Check the hosts
  hosts: "{{ ['kafka', 'monitoring'] + groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  gather_facts: false
  strategy: linear
  become: false
  tags: [always]
  tasks:
    - name: Check the hosts
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_preflight
        tasks_from: judge.yml
