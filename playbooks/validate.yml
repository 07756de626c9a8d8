---
# Check the whole inventory without contacting a host, and say which failures its clusters survive.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml
  vars:
    __kafka_show_tolerance: true
    __kafka_takes_external: true

- name: Say that the inventory is valid
  hosts: "{{ ['kafka', 'monitoring'] + groups['kafka_external'] | default([]) + groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  gather_facts: false
  strategy: linear
  become: false
  tasks:
    # Only here: every further fact costs time in each task of the other playbooks.
    - name: Validate | Provide the model for the plays that follow
      ansible.builtin.set_fact:
        kafka_model: "{{ __kafka_model }}"
      run_once: true
      no_log: true
      tags: always

    - name: Validate | Say that the inventory is valid
      kraftops.kafka.show_text:
        lines: The inventory is valid.
      run_once: true
