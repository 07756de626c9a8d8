---
# Add the reachable brokers to the group kafka_reached, for playbooks that need only one of them and read no files.
- name: Check that the limit has a broker
  hosts: "{{ ['kafka', 'monitoring'] + groups | kraftops.kafka.connect_workers(hostvars | default({})) if ansible_limit is defined else [] }}"
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Reach | Stop if the limit has no broker
      kraftops.kafka.refuse:
        msg: "--limit {{ ansible_limit }}: includes no broker, and this playbook needs one. Nothing was changed."
        next_steps:
          - {text: Run again with the brokers, playbook: again, limit: all}
      run_once: true
      when: ansible_play_hosts_all | intersect(groups['kafka_brokers'] | default([])) | length == 0

- name: Find the brokers that answer
  hosts: kafka_brokers
  gather_facts: false
  strategy: linear
  become: true
  tags: [always]
  tasks:
    - name: Reach
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_preflight
        tasks_from: reach.yml
