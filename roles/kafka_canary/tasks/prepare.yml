---
# The password is created on the monitoring host, and set through a broker. No step can do that.
- name: Canary | Create the passwords
  kraftops.kafka.kafka_canary_password:
    clusters: "{{ __kafka_canary_here | selectattr('user') | map(attribute='cluster') | list }}"
  register: __canary_passwords
  no_log: true
  when: inventory_hostname in __kafka_canary_hosts.monitors

- name: Canary | Keep its topic, user and permissions
  kraftops.kafka.kafka_canary:
    bootstrap: "{{ __kafka_canary_cluster.bootstrap }}"
    state: "{{ 'present' if __kafka_canary_cluster.canary else 'absent' }}"
    replication_factor: "{{ __kafka_canary_cluster.replication_factor }}"
    principal: "{{ __kafka_canary_principals[__kafka_canary_cluster.client_protocol] if __kafka_canary_cluster.secured else '' }}"
    password: "{{ hostvars[__kafka_model.monitoring | first].__canary_passwords.passwords[__kafka_canary_cluster.name] | default('') }}"
    clients: "{{ __kafka_canary_cluster.login_servers }}"
    logins: "{{ __kafka_model.nodes[inventory_hostname].logins }}"
  register: __canary_prepared
  when:
    - inventory_hostname in __kafka_canary_hosts.brokers
    - not ansible_check_mode or __kafka_report.report.kafka_active # before the first start there is no Kafka to compare with

- name: Canary | Show the changes
  kraftops.kafka.show_text:
    lines: "{{ __canary_prepared.lines }}"
  when: __canary_prepared.lines | default([]) | length > 0
