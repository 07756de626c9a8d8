---
# A refused mirror fails the run only at the end of connectors.yml, so that it blocks no other connector.
- name: Mirrors | Compare the sources with the target
  kraftops.kafka.kafka_mirror_info:
    connectors: "{{ __kafka_connect_declared.connectors }}"
    login: "{{ __kafka_connect_declared.login }}"
    confirmed: "{{ lookup('kraftops.kafka.confirmed', 'kafka_confirm_mirror', cluster=__kafka_worker.cluster) }}"
    restarted: "{{ lookup('kraftops.kafka.confirmed', 'kafka_confirm_mirror_restart', cluster=__kafka_worker.cluster) }}"
  check_mode: "{{ __kafka_connect_checks | bool }}"
  register: __kafka_mirror_checked

- name: Mirrors | Show the findings
  kraftops.kafka.show_text:
    lines: "{{ __kafka_mirror_checked.notes }}"
  when: __kafka_mirror_checked.notes | length > 0
