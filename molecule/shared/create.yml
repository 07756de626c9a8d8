---
# Every scenario's containers. They are the hosts of its first inventory, and the folder of its connection.yml has their name.
- name: Start the containers of the scenario
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    inventories: "{{ lookup('ansible.builtin.env', 'ANSIBLE_INVENTORY').split(',') }}"
    usual: [tools/containers, up, "--inventory={{ inventories | first }}", "--name={{ inventories | last | dirname | basename }}"]
  tasks:
    - name: Create | Start Docker and stage the software, which takes minutes the first time
      ansible.builtin.command:
        argv: [tools/prepare]
        chdir: "{{ playbook_dir }}/../.."
      changed_when: false

    - name: Create | Start the containers
      ansible.builtin.command:
        argv: "{{ usual + lookup('ansible.builtin.env', 'KRAFTOPS_CONTAINERS').split() }}"
        chdir: "{{ playbook_dir }}/../.."
      changed_when: true
