---
- name: Start the host of the search server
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
          - --inventory=molecule/logs/inventory/search.yml
          - --name={{ lookup('ansible.builtin.env', 'KRAFTOPS_CLUSTER') or 'molecule' }}
        chdir: "{{ playbook_dir }}/../.."
      changed_when: true

# Other claims leave a hundred thousand events of loud levels, which would all be shipped first.
- name: Begin with empty logs
  hosts: kafka
  become: true
  gather_facts: false
  tasks:
    - name: Converge | Empty the logs that were never shipped
      ansible.builtin.command:
        argv: [find, /var/log, -path, "/var/log/kafka/*.log.[0-9]*", -delete, -o, -path, "/var/log/kafka/*.log", -exec, truncate, --size=0, "{}", +]
        creates: /etc/log_shipper

- name: Set up the search server
  ansible.builtin.import_playbook: search.yml

- name: Set up the example with log shipping
  ansible.builtin.import_playbook: ../../site.yml
