---
# Find out what differs on the monitoring hosts. Changes nothing. A host that cannot be compared is set up as a whole later, which reports
# what is wrong with it. The play includes an idle Kafka node, because Ansible ends the whole run if a play loses all its hosts.
- name: Compare the monitoring hosts with the inventory
  hosts: >-
    {{ (groups['monitoring'] + (groups['kafka_checked'] | default([]) | reject('in', groups['monitoring']) | list)[:1])
       if groups['monitoring'] | default([]) else [] }}
  become: true
  gather_facts: false
  strategy: linear
  tags: [exporters, monitoring]
  tasks:
    # On a host that is also a Kafka node, the next task replaces a result that the later stages need.
    - name: Compare | Keep the comparison of a Kafka node
      ansible.builtin.set_fact:
        __kafka_node_compared: "{{ __kafka_compared.components }}"
      no_log: true
      when: inventory_hostname in groups['monitoring'] and __kafka_compared.components is defined

    # Included, because a skipped task would replace the result of the idle Kafka node.
    - name: Compare
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_common
        tasks_from: compare.yml
        apply: {tags: [exporters, monitoring]}
      vars:
        __kafka_group: monitoring
      when: inventory_hostname in groups['monitoring']

    - name: Compare | Show what differs
      kraftops.kafka.show_text:
        lines: "{{ groups['monitoring'] | kraftops.kafka.component_lines(hostvars, model=__kafka_model) }}"
      run_once: true

    - name: Compare | Join both comparisons of a Kafka node
      ansible.builtin.set_fact:
        __kafka_compared:
          components: "{{ __kafka_node_compared | combine(__kafka_compared.components) }}"
      no_log: true
      when: __kafka_node_compared is defined
