---
# A broker reads these passwords only when it starts, so an old one stays valid until site.yml has restarted the broker.
- name: Users | Read which passwords the broker was started with
  kraftops.kafka.kafka_process_info:
    digest_key: "{{ __kafka_digest_key }}"
  register: __kafka_users_loaded
  when: __kafka_node.plain_logins | length > 0 and __kafka_cluster.secured and 'report' in __kafka_report

- name: Users | Compare them with the inventory
  ansible.builtin.set_fact:
    __kafka_users_stale: "{{ __kafka_node.plain_logins | kraftops.kafka.stale_logins(__kafka_users_loaded.state.properties) | length > 0 }}"
  when: __kafka_users_loaded.state.known | default(false)

- name: Users | Fail if brokers still have other passwords
  kraftops.kafka.refuse:
    msg: >-
      {{ __kafka_stale | join(', ') }}: the mechanism PLAIN still accepts the users and passwords that Kafka was started with.
      All other changes {{ 'would be' if ansible_check_mode else 'were' }} applied.
    next_steps:
      - {text: "Apply the passwords, with a rolling restart of these brokers", playbook: site}
  vars:
    __kafka_stale: >-
      {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__kafka_users_stale', 'defined') | selectattr('__kafka_users_stale')
         | map(attribute='inventory_hostname') | list }}
  run_once: true
  when: __kafka_stale | length > 0
