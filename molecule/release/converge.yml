---
- name: Start the firewalls
  hosts: broker-2:broker-3
  become: true
  gather_facts: false
  vars:
    commands:
      broker-2: [systemctl enable --now firewalld.service]
      broker-3: [ufw allow 22/tcp, ufw --force enable]
  tasks:
    - name: Converge | Allow only ssh
      ansible.builtin.command: "{{ item }}"
      loop: "{{ commands[inventory_hostname] }}"
      changed_when: true

- name: Set up the cluster with the last release
  ansible.builtin.import_playbook: ../shared/release.yml
  vars:
    release_commit: "7d460eab"
