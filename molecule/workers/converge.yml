---
- name: Fetch a connector
  ansible.builtin.import_playbook: ../shared/file_connectors.yml

- name: Start the firewalls
  hosts: east-1:worker-1
  gather_facts: false
  tasks:
    - name: Converge | Allow only ssh
      ansible.builtin.command: "{{ item }}"
      loop: [ufw allow 22/tcp, ufw --force enable]
      changed_when: true

- name: Set up Kafka, Connect and the monitoring
  ansible.builtin.import_playbook: ../../site.yml
