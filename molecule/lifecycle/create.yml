---
- name: Prepare this machine
  ansible.builtin.import_playbook: ../shared/prepare.yml

- name: Start the hosts of the cluster, and those that join it
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Create | Start the containers
      ansible.builtin.command:
        argv:
          - tools/containers
          - up
          - --inventory=molecule/lifecycle/cluster
          - --inventory=molecule/lifecycle/more
          - --name=lifecycle
          - --debian=13
        chdir: "{{ playbook_dir }}/../.."
      changed_when: true
