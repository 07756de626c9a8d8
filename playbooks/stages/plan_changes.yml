---
# Find out what differs on each node and how to change it. Reads every node, and changes nothing. Used by plan.yml, and by site.yml with and
# without check mode.
- name: Compare the hosts with the inventory
  hosts: "{{ 'kafka_checked' | kraftops.kafka.preload_model(groups, hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [always] # the tags of the run choose the components; with them here, skipping one would skip all
  tasks:
    - name: Compare
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_common
        tasks_from: compare.yml

- name: Plan the changes
  hosts: kafka_checked
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Plan
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_plan
        tasks_from: plan.yml
