---
# Check the whole inventory without contacting a host, and say which failures its clusters survive.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml
  vars:
    __kafka_show_tolerance: true

- name: Say that the inventory is valid
  hosts: kafka:monitoring
  gather_facts: false
  become: false
  tasks:
    - name: Validate | Say that the inventory is valid
      kraftops.kafka.show_text:
        lines: The inventory is valid.
      run_once: true
