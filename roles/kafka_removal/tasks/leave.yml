---
- name: Uncordon
  ansible.builtin.import_tasks: uncordon.yml

- name: Remove | Take the controllers out of the quorum
  kraftops.kafka.kafka_quorum_voter:
    nodes: "{{ __kafka_cluster_nodes }}"
    node_id: "{{ item }}"
    state: absent
  loop: "{{ __kafka_removal.voters }}"
