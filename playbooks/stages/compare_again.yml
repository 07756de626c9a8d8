---
# Prove that the run has set up what differed, on the hosts where something did. A host that fails here is reported as dropped out.
- name: Compare the changed nodes with the inventory again
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.differing_hosts(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [always] # the tags of the run choose the components
  tasks:
    - name: Compare
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_common
        tasks_from: compare_again.yml
