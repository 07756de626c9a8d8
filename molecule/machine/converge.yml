---
- name: Finish the boot of the machine, which has no DNS
  hosts: kafka
  gather_facts: false
  tasks:
    # The guest's sshd may still close connections just after its first greeting.
    - name: Converge | Wait for a login
      ansible.builtin.wait_for_connection:
        sleep: 5
        timeout: 300

    - name: Converge | Wait for the data disk
      ansible.builtin.systemd_service:
        name: var-lib-kafka.mount
        state: started

    - name: Converge | Wait for the time
      ansible.builtin.command: chronyc waitsync 300 0.1 0 2
      changed_when: false

    - name: Converge | Read the address of the monitoring host
      ansible.builtin.command: hostname --ip-address
      delegate_to: monitor-1
      register: monitor_address
      changed_when: false

    - name: Converge | Name the monitoring host
      ansible.builtin.lineinfile:
        path: /etc/hosts
        regexp: monitor-1
        line: "{{ monitor_address.stdout }} monitor-1"

- name: Set up everything
  ansible.builtin.import_playbook: ../../playbooks/site.yml
