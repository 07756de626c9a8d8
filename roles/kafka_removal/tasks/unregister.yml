---
- name: Remove | Remove the registrations
  kraftops.kafka.kafka_registration:
    nodes: "{{ __kafka_cluster_nodes }}"
    brokers: "{{ __kafka_removal.brokers }}"
    controllers: "{{ __kafka_removal.controllers }}"
  register: __kafka_unregistered

- name: Remove | Show the next steps
  kraftops.kafka.show_text:
    lines: "{{ __kafka_removal.after + (__kafka_removal.later if __kafka_unregistered.remaining else []) }}"
  when: not ansible_check_mode

- name: Remove | Say that nothing was removed
  kraftops.kafka.show_text:
    lines: ["{{ __kafka_removal.cluster }}: nothing was removed, because of --check."]
  when: ansible_check_mode

- name: Remove | Fail if a node was not stopped
  kraftops.kafka.refuse:
    msg: "{{ __kafka_removal.undone | join(' ') }}"
    next_steps:
      - {text: "If a host is gone for good, delete it from the inventory; otherwise, make it reachable. Then run again", playbook: again}
  when: __kafka_removal.undone | length > 0
