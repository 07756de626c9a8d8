---
- name: Start the host of the fourth broker
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Converge | Start what is missing
      ansible.builtin.command:
        argv:
          - tools/containers
          - up
          - --inventory=inventories/example
          - --inventory=molecule/balance/inventory/broker-4.yml
          - --name={{ lookup('ansible.builtin.env', 'KRAFTOPS_CLUSTER') or 'molecule' }}
        chdir: "{{ playbook_dir }}/../.."
      changed_when: true

- name: Set up the example with four brokers
  ansible.builtin.import_playbook: ../../site.yml
