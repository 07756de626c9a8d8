---
- name: Unlock the clusters
  hosts: "{{ ['kafka', 'monitoring'] + groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [always]
  tasks:
    - name: Release the locks
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_lock
        tasks_from: release.yml
      run_once: true
