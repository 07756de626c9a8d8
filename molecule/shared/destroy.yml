---
- name: Remove the containers of the scenario
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Destroy | Remove containers, network and run folder
      ansible.builtin.command:
        argv:
          - tools/containers
          - down
          - --name={{ lookup('ansible.builtin.env', 'ANSIBLE_INVENTORY').split(',') | last | dirname | basename }}
        chdir: "{{ playbook_dir }}/../.."
      changed_when: true
