---
# Runs on one host of each cluster.
- name: Users | Manage the declared users
  kraftops.kafka.kafka_users:
    bootstrap: "{{ __kafka_cluster.bootstrap }}"
    clients: "{{ __kafka_cluster.login_servers }}"
    users: "{{ kafka_users }}"
    acls: "{{ __kafka_users_acls + (__kafka_users_canary_acls if __kafka_users_with_canary | bool else []) + kafka_acls }}"
    quotas: "{{ kafka_quotas }}"
    remove_acls: "{{ lookup('kraftops.kafka.confirmed', 'kafka_acls_remove', cluster=__kafka_cluster.name) }}"
  register: __kafka_users_done

- name: Users | Show the changes
  kraftops.kafka.show_text:
    lines: "{{ __kafka_users_done.lines }}"
  when: __kafka_users_done.lines | length > 0
