---
# Runs on one host of each cluster.
- name: Users | Manage the declared users
  kraftops.kafka.kafka_users:
    bootstrap: "{{ __kafka_cluster.bootstrap }}"
    clients: "{{ __kafka_cluster.login_servers }}"
    logins: "{{ __kafka_node.logins }}"
    plain: "{{ __kafka_node.plain_logins | length > 0 }}"
    acl_default: "{{ __kafka_cluster.acl_default or 'deny' }}"
    confirmed: "{{ __kafka_cluster.name in __kafka_users_confirmed }}"
    users: "{{ kafka_users }}"
    acls: >-
      {{ (__kafka_users_acls if __kafka_users_with_monitor | bool else [])
         + (__kafka_users_canary_acls if __kafka_users_with_canary | bool else []) + kafka_acls }}
    quotas: "{{ kafka_quotas }}"
    service_users: "{{ [__kafka_users_monitor] + __kafka_users_connect.users }}"
    service_acls: "{{ __kafka_users_connect.acls }}"
    remove_acls: "{{ lookup('kraftops.kafka.confirmed', 'kafka_acls_remove', cluster=__kafka_cluster.name) }}"
  register: __kafka_users_done
  failed_when: __kafka_users_done is failed and __kafka_users_done.closing is not defined

- name: Users | Ask before closing what is open
  kraftops.kafka.refuse:
    msg: "{{ __kafka_cluster.name }}: {{ __kafka_users_done.msg }}"
    next_steps:
      - text: Only if every client that uses these resources has a permission for them in the inventory
        playbook: again
        variables: {kafka_confirm_security: "{{ __kafka_cluster.name }}"}
  when: __kafka_users_done.closing is defined

- name: Users | Show the changes
  kraftops.kafka.show_text:
    title: "Users of cluster {{ __kafka_cluster.name }}:"
    lines: >-
      {{ __kafka_users_done.summary | default(__kafka_users_done.lines)
         + ([__kafka_users_removal] if __kafka_users_done.removable | default([]) else []) }}
  vars:
    __kafka_users_removal: >-
      To remove all undeclared ACLs of declared users at once, add -e kafka_acls_remove={{ __kafka_cluster.name }}
  when: __kafka_users_done.lines | length > 0
