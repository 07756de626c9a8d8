---
# The first play of every scenario's create.yml.
- name: Provide Docker and the software
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Create | Start Docker and stage the software, which takes minutes the first time
      ansible.builtin.command:
        argv: [tools/prepare]
        chdir: "{{ playbook_dir }}/../.."
      changed_when: false
