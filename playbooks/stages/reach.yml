---
# Add the reachable brokers to the group kafka_reached, for playbooks that need only one of them and read no files.
- name: Find the brokers that answer
  hosts: kafka_brokers
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Reach
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_preflight
        tasks_from: reach.yml
