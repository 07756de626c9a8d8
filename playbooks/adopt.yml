---
# Describe a running cluster that another installation has set up as an inventory of this collection: -e kafka_adopt_hosts=<pattern>, and
# -e kafka_adopt_inventory=<new folder> to write it. Changes nothing on the hosts. See docs/adopt.md.
- name: Check the options
  hosts: all:localhost
  gather_facts: false
  strategy: linear
  become: false
  any_errors_fatal: true
  tasks:
    - name: Adopt | Check that there are hosts
      ansible.builtin.assert:
        that:
          - kafka_adopt_hosts | default('', true) | length > 0
          - query('ansible.builtin.inventory_hostnames', kafka_adopt_hosts) | length > 0
        fail_msg: >-
          kafka_adopt_hosts = {{ kafka_adopt_hosts | default('', true) }}: must be a pattern that matches the hosts of the cluster. No host was
          contacted.
        quiet: true
      run_once: true

    - name: Adopt | Check that the inventory is new
      ansible.builtin.assert:
        that: kafka_adopt_inventory | default('', true) is not exists
        fail_msg: "kafka_adopt_inventory = {{ kafka_adopt_inventory | default('', true) }}: already exists. Choose a new folder. No host was contacted."
        quiet: true
      run_once: true

- name: Adopt a running cluster
  hosts: "{{ kafka_adopt_hosts | default([], true) }}"
  become: true
  gather_facts: false
  strategy: linear
  tasks:
    - name: Adoption
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_adoption

    - name: Adopt | Say what was done
      kraftops.kafka.show_text:
        lines: >-
          No host was changed.
          {{ ('Would write' if ansible_check_mode else 'Wrote') ~ ' the inventory ' ~ kafka_adopt_inventory ~ '. Read it, then run kraftops.kafka.plan with it.'
             if kafka_adopt_inventory else 'To write the inventory, add -e kafka_adopt_inventory=<new folder>.' }}
      run_once: true
