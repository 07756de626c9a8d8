---
# For a scenario's create.yml, with vars containers_name, containers_inventory and containers_debian, and perhaps containers_hardened and
# containers_options.
- name: Provide Docker and the software
  ansible.builtin.import_playbook: prepare.yml

- name: Start the containers of an inventory
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    containers_command:
      - tools/containers
      - up
      - --inventory=inventories/{{ containers_inventory }}
      - --name={{ containers_name }}
      - --debian={{ containers_debian }}
  tasks:
    - name: Create | Start the containers
      ansible.builtin.command:
        argv: "{{ containers_command + (['--hardened'] if containers_hardened | default(false) else []) + containers_options | default([]) }}"
        chdir: "{{ playbook_dir }}/../.."
      changed_when: true
