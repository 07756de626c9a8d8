---
# Only one run at a time may change a cluster. The lock is taken before planning, so that no other run changes the state that the plan is
# based on. Every playbook that changes something imports this file, and no choice of tags skips it.
- name: Lock the clusters
  hosts: "{{ ['kafka', 'monitoring'] + groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Take the locks
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_lock
        tasks_from: hold.yml
      run_once: true
