---
# A broker reads its listeners, mechanisms, PLAIN passwords and super users only when it starts, and this role restarts nothing.
- name: Users | Read which logins the broker was started with
  kraftops.kafka.kafka_process_info:
    digest_key: "{{ __kafka_digest_key }}"
  register: __kafka_users_loaded
  ignore_unreachable: true
  when: __kafka_cluster.has_users and inventory_hostname in __kafka_cluster.brokers and 'report' in __kafka_report

- name: Users | Compare them with the inventory
  ansible.builtin.set_fact:
    __kafka_users_check: "{{ __kafka_model | kraftops.kafka.login_check(hostvars, __kafka_digest_key) }}"
  run_once: true

- name: Users | Name the brokers that were not checked
  kraftops.kafka.show_text:
    lines: "{{ __kafka_users_check.unchecked }}"
  run_once: true
  when: __kafka_users_check.unchecked | length > 0

- name: Users | Fail if brokers still accept other logins
  kraftops.kafka.refuse:
    msg: >-
      {{ __kafka_users_check.stale | join(' ') }}
      All other changes {{ 'would be' if ansible_check_mode else 'were' }} applied.
    next_steps:
      - {text: "Apply the rest, with a rolling restart", playbook: site}
  run_once: true
  when: __kafka_users_check.stale | length > 0
