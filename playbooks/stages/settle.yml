---
- name: Remove dynamic values that were needed until the restart
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.changing_hosts(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Settle
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_plan
        tasks_from: settle.yml
      # A node of the cluster was restarted, and the plan of this run left such a value.
      when:
        - (__kafka_turns.first + __kafka_turns.last) | length > 0
        - __kafka_model.nodes[inventory_hostname].cluster in __kafka_plan.until_restart
