---
# The end of a run: report what it did, what it did not complete, and live nodes that are missing in the inventory.
- name: Report
  # On all hosts, because a run without any answer is an error too.
  hosts: "{{ ['kafka', 'monitoring'] + groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Report
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_report
        tasks_from: run.yml # main.yml would validate its arguments on each host
