---
# Run by one host of each cluster.
- name: Plan | Read the state of the cluster from one of its nodes
  kraftops.kafka.kafka_cluster_info:
    nodes: "{{ __kafka_cluster_nodes }}"
  delegate_to: "{{ __kafka_informant or inventory_hostname }}"
  register: __kafka_health
  when: __kafka_informant | length > 0

# The plan lists the refusals among its own, and takes a missing answer for one.
- name: Plan | Ask the guard whether controllers may start empty
  kraftops.kafka.kafka_data_guard:
    nodes: "{{ __kafka_question.nodes }}"
    action: format
    controllers: "{{ __kafka_question.controllers }}"
    cluster_id: "{{ __kafka_question.cluster_id }}"
  vars:
    __kafka_question: "{{ __kafka_preflight.guard[__kafka_cluster.name] }}"
  delegate_to: "{{ __kafka_informant or inventory_hostname }}"
  register: __kafka_guard
  failed_when: false
  when: __kafka_question | length > 0

- name: Ask the guard whether brokers may start with the copies that they have
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_start
    tasks_from: judge.yml
  vars:
    __kafka_start_moment: plan
  when: (__kafka_model | kraftops.kafka.start_plan(hostvars, inventory_hostname, ansible_play_hosts_all, 'plan', 'partitions')).hosts | length > 0

- name: Plan | Read what an upgrade depends on
  kraftops.kafka.kafka_feature_info:
    nodes: "{{ __kafka_cluster_nodes }}"
  register: __kafka_features
  when:
    - __kafka_upgrade | default(false)
    - __kafka_model | kraftops.kafka.other_versions(hostvars, __kafka_cluster.name) | length > 0

- name: Plan | Read which clients are too old for the new version
  kraftops.kafka.kafka_client_info:
    url: >-
      http://{{ hostvars[item].jmx_exporter_bind_address | default(__kafka_defaults.jmx_exporter_bind_address)
                | kraftops.kafka.endpoint(__kafka_model.nodes[item].jmx_exporter_port, local=true) }}/metrics
  delegate_to: "{{ item }}"
  loop: "{{ __kafka_cluster.brokers | difference(__kafka_absent) if __kafka_features is not skipped else [] }}"
  register: __kafka_clients

# The plan takes a missing answer for a refusal.
- name: Plan | Read the topics that a higher min.insync.replicas would affect
  kraftops.kafka.kafka_replication_info:
    bootstrap: "{{ __kafka_cluster.bootstrap }}"
    replicas: "{{ __kafka_cluster.min_insync_replicas }}"
  delegate_to: "{{ __kafka_informant or inventory_hostname }}"
  register: __kafka_replication
  failed_when: false
  when:
    - __kafka_informant | length > 0
    - __kafka_model | kraftops.kafka.minimum_rises(hostvars, __kafka_cluster.name)
