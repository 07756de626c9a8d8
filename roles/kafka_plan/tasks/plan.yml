---
- name: Read what the nodes have
  ansible.builtin.import_tasks: read_nodes.yml

- name: Read what a change would delete
  ansible.builtin.import_tasks: read_data.yml

- name: Read the state of the cluster
  ansible.builtin.include_tasks: read_cluster.yml
  when: inventory_hostname == __kafka_observer

- name: Compute the plan
  ansible.builtin.import_tasks: decide.yml

- name: Show the plan
  ansible.builtin.import_tasks: show.yml

- name: Write the plan as JSON
  ansible.builtin.import_tasks: write.yml
