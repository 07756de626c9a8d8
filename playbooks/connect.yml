---
# Set up only the workers of Kafka Connect, with their connectors and mirrors. Their cluster must run. See docs/connect.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check that the run has a worker
  hosts: "{{ ['kafka', 'monitoring'] + groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Connect | Stop if the run has no worker
      kraftops.kafka.refuse:
        msg: This run has no worker. Nothing was changed.
        next_steps:
          - {text: "Put the workers into the group kafka_connect, set kafka_connect_password, and run again with them", playbook: again, limit: all}
      run_once: true
      when: ansible_play_hosts_all | intersect(groups | kraftops.kafka.connect_workers(hostvars | default({}))) | length == 0

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Set up Kafka Connect
  ansible.builtin.import_playbook: stages/connect.yml

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml

- name: Report
  ansible.builtin.import_playbook: stages/report.yml
