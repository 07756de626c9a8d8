---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: finalize
    unless: __kafka_preflight

# Show which features of a cluster can be finalized, ask Kafka whether it accepts them, and finalize them if the release was typed.
- name: Features | Read the features of the cluster
  kraftops.kafka.kafka_feature_info:
    nodes: "{{ __kafka_cluster_nodes }}"
  register: __kafka_features
  when: inventory_hostname == __kafka_observer

- name: Back up the nodes
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_backup
  vars:
    kafka_backup_reason: finalize
  when:
    - __kafka_finalize | string | length > 0
    - __kafka_feature_plan.levels | length > 0
    - __kafka_feature_plan.problems | length == 0

- name: Finalize through one node of each cluster
  when: inventory_hostname == __kafka_observer
  block:
    - name: Features | Show what can be finalized
      kraftops.kafka.show_text:
        lines: "{{ __kafka_feature_plan.lines + __kafka_feature_plan.problems }}"

    - name: Features | Stop if something is in the way
      kraftops.kafka.refuse:
        msg: "{{ __kafka_feature_plan.problems | length }} problem(s) found, listed above. Nothing was finalized."
        next_steps: "{{ __kafka_feature_plan.next_steps }}"
      when: __kafka_feature_plan.problems | length > 0

    - name: Finalize, or show the ways out
      block:
        # In check mode, the module only asks Kafka.
        - name: Features | Finalize
          kraftops.kafka.kafka_features:
            bootstrap: "{{ __kafka_cluster.bootstrap }}"
            levels: "{{ __kafka_feature_plan.levels }}"
          check_mode: "{{ ansible_check_mode or __kafka_finalize | string | length == 0 }}"
          register: __kafka_finalized
          # After an election, the new active controller does not know for some seconds which voters support a dynamic quorum.
          until: __kafka_finalized is not failed or 'not all of the voters support it' not in __kafka_finalized.msg
          retries: 6
          delay: 5
          changed_when: __kafka_finalized is changed and __kafka_finalize | string | length > 0
          when: __kafka_feature_plan.levels | length > 0
      rescue:
        - name: Features | Fail because Kafka has refused
          kraftops.kafka.refuse:
            msg: "{{ __kafka_cluster.name }}: not all features were finalized (details above)."
            next_steps: "{{ __kafka_feature_plan.next_steps }}"

    - name: Features | Show the outcome
      kraftops.kafka.show_text:
        lines: ["{{ __kafka_cluster.name }}: {{ __kafka_features_outcome }}"]
      when: __kafka_feature_plan.levels | length > 0
