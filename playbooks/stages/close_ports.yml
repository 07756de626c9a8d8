---
# Remove the firewall rules that are no longer needed. After the restarts, because a node needs its old ports until its turn. A failure is
# recorded, and the report at the end fails.
- name: Close ports
  hosts: >-
    {{ (groups['kafka_checked'] | default([]) + groups['monitoring'] | default([])) | unique
       | kraftops.kafka.firewall_hosts(hostvars | default({}), 'held') }}
  become: true
  gather_facts: false
  strategy: linear
  tags: [always] # the tags of the run choose the components
  tasks:
    - name: Close the ports of this host
      block:
        - name: Close
          ansible.builtin.import_role:
            name: kraftops.kafka.kafka_firewall
            tasks_from: close.yml
      rescue:
        - name: Firewall | Record the failure
          ansible.builtin.set_fact:
            __kafka_firewall_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
