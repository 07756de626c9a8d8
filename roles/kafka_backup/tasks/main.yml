---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: backup
    unless: __kafka_model

- name: Backup | Describe the cluster
  kraftops.kafka.kafka_description_info:
    name: "{{ __kafka_cluster.name }}"
    nodes: "{{ __kafka_model | kraftops.kafka.cluster_nodes(__kafka_cluster.name) }}"
  register: __kafka_description
  when: inventory_hostname == __kafka_observer

- name: Backup | Say why the cluster is not described
  ansible.builtin.debug:
    msg: "{{ __kafka_cluster.name }}: the backup has no list of topics and users, because the cluster did not answer: {{ __kafka_description.reason }}"
  when: __kafka_description.reason | default('') | length > 0

- name: Save the nodes
  ansible.builtin.import_tasks: save.yml

- name: Fetch the backups
  ansible.builtin.import_tasks: fetch.yml
  when: kafka_backup_dir | length > 0 and not ansible_check_mode

- name: Backup | Show where it is
  kraftops.kafka.show_text:
    lines:
      - >-
        {{ 'Would save' if ansible_check_mode else 'Saved' }} on each host in
        {{ __kafka_backup.folder }}{{ ', and on this machine in ' ~ __kafka_backup_here if kafka_backup_dir else '' }}.
  run_once: true
