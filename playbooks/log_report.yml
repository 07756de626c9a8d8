---
# Compare live log levels with the declared ones, for example to find nodes that were left at TRACE. Changes nothing on any host.
# -e kafka_log_report_file=levels.json also writes the report as JSON on this machine.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Find the listeners of the nodes
  ansible.builtin.import_playbook: stages/find_listeners.yml

- name: Compare the log levels
  hosts: kafka
  become: true
  gather_facts: false
  strategy: linear
  vars:
    __kafka_levels_temporary: false
  tasks:
    - name: Read the levels
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_log_levels
        tasks_from: read.yml

    - name: Log report | Show
      kraftops.kafka.show_text:
        lines: "{{ (__kafka_model | kraftops.kafka.log_drift(hostvars, ansible_play_hosts_all)).lines }}"
      run_once: true

    - name: Log report | Write the report as JSON
      ansible.builtin.copy:
        content: "{{ __kafka_model | kraftops.kafka.log_drift(hostvars, ansible_play_hosts_all) | to_nice_json }}\n"
        dest: "{{ kafka_log_report_file }}"
        mode: "0644"
      delegate_to: localhost
      # The inventory's ansible_become outranks the keyword. -e outranks this too, but becoming oneself needs no sudo.
      vars:
        ansible_become: false
        ansible_become_user: "{{ lookup('ansible.builtin.env', 'USER') }}"
      run_once: true
      changed_when: false
      check_mode: false
      when: kafka_log_report_file is defined
