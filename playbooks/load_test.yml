---
# Measure what each cluster can carry, on temporary topics. A cluster with traffic needs -e kafka_confirm_load_test=<cluster>.
# See docs/load_test.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check the options
  hosts: kafka
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Load test | Check the file for the report
      kraftops.kafka.option_check:
        model: "{{ __kafka_model }}"
        files: {kafka_load_test_file: "{{ kafka_load_test_file | default('') }}"}
      run_once: true

- name: Find the brokers that answer
  ansible.builtin.import_playbook: stages/reach.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Test the clusters
  hosts: kafka
  gather_facts: false
  strategy: linear
  become: true
  tags: [kafka]
  tasks:
    - name: Load test
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_load_test

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
