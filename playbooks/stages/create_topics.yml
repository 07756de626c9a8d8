---
# Create the declared topics that are missing; only topics.yml changes or deletes one. Runs after the rolling restart, so that new topics get
# the new defaults. A failure is recorded, and the report at the end fails.
- name: Create the missing topics
  hosts: >-
    {{ groups['kafka_checked'] | default([]) | select('in', groups['kafka_brokers'] | default([])) | map('extract', hostvars | default({}))
       | selectattr('kafka_topics', 'defined') | selectattr('kafka_topics') | map(attribute='inventory_hostname') | list }}
  become: true
  gather_facts: false
  strategy: linear
  tags: [kafka]
  tasks:
    - name: Topics
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_common
        tasks_from: create_topics.yml
