---
# Runs on one worker of each cluster. Passwords change here, and not with kafka_users, because the workers need the new ones at once.
- name: Prepare the workers' cluster, and then the sources of its mirrors
  ansible.builtin.include_tasks: access_cluster.yml
  vars:
    __kafka_access_needed: "{{ (__kafka_model | kraftops.kafka.connect_access(__kafka_worker.cluster)).needed }}"
    __kafka_access: "{{ __kafka_access_needed[__kafka_access_name] }}"
    __kafka_access_cluster: "{{ __kafka_model.clusters[__kafka_access_name] }}"
    __kafka_access_missing: "{{ __kafka_connect_hosts | reject('in', ansible_play_hosts_all) | list }}"
    __kafka_access_running: >-
      {{ __kafka_connect_brokers.results | selectattr('stat', 'defined') | selectattr('stat.exists') | map(attribute='item') | list }}
  loop: "{{ __kafka_access_needed | list }}"
  loop_control: {loop_var: __kafka_access_name}
