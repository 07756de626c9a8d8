---
# What if these died now? -e kafka_what_if_rack=a, or -e kafka_what_if_hosts=broker-1,broker-2. Without a question, tries every rack and
# every host. Changes nothing. See docs/what_if.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Read the live clusters
  hosts: kafka_brokers
  become: true
  gather_facts: false
  strategy: linear
  tasks:
    - name: What if
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_what_if
