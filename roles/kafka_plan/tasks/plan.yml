---
- name: Read what the nodes have
  ansible.builtin.import_tasks: read_nodes.yml

# One task for both, because even a skipped task costs a process for each host. The answer to an earlier plan must be replaced.
- name: Read what a change would delete, and the state of the cluster
  ansible.builtin.include_tasks: read_more.yml
  when: inventory_hostname == __kafka_observer or __kafka_data is defined or __kafka_asks_data | bool

- name: Compute the plan
  ansible.builtin.import_tasks: decide.yml

- name: Show the plan
  ansible.builtin.import_tasks: show.yml

- name: Write the plan as JSON
  ansible.builtin.import_tasks: write.yml
