---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: adopt
    unless: kafka_adopt_inventory

- name: Read the hosts
  ansible.builtin.import_tasks: read.yml

- name: Describe the cluster
  ansible.builtin.import_tasks: judge.yml

- name: Write the inventory
  ansible.builtin.import_tasks: write.yml
