---
- name: Preflight | Read the hosts outside the limit
  kraftops.kafka.host_info:
    directories: "{{ __preflight.directories }}"
    log_dir: "{{ __preflight.log_dir }}"
    ports: "{{ __preflight.ports }}"
    plaintext_port: "{{ __preflight.plaintext_port }}"
    names: "{{ __preflight.names }}"
    users: "{{ __preflight.users }}"
    tls_dir: "{{ __preflight.tls_dir }}"
    certificates: "{{ __preflight.certificates }}"
    system: "{{ __preflight.system }}"
    sources: "{{ __preflight.sources }}"
  vars:
    __preflight: "{{ __kafka_model | kraftops.kafka.preflight_questions(item) }}"
  delegate_to: "{{ item }}"
  loop: "{{ __kafka_model.nodes.keys() | difference(ansible_play_hosts_all) | sort }}"
  register: __kafka_other_reports
  ignore_unreachable: true
  # Without run_once, which would end the play at the first unreachable host, although that is ignored here and reported below.
  when: inventory_hostname == ansible_play_hosts[0]
