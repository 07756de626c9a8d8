---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: kafka
    unless: __kafka_preflight

# The stages of a node, in the order for a single node. On a first start, every node must finish a stage before any begins the next, so
# playbooks/kafka.yml calls the stages separately (tasks_from).
- name: Install Kafka
  ansible.builtin.import_tasks: install.yml

- name: Configure Kafka
  ansible.builtin.import_tasks: configure.yml

- name: Prepare the storage
  ansible.builtin.import_tasks: storage.yml

- name: Start Kafka
  ansible.builtin.import_tasks: service.yml
