---
- name: Provide Docker and the software
  ansible.builtin.import_playbook: ../shared/prepare.yml

- name: Start three combined nodes, and one host more
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Create | Start the containers
      ansible.builtin.command:
        argv:
          - tools/containers
          - up
          - --inventory=inventories/combined
          - --inventory=molecule/combined/inventory/node-4.yml
          - --name=combined
        chdir: "{{ playbook_dir }}/../.."
      changed_when: true
