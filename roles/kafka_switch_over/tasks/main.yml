---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: switch_over
    unless: __kafka_switch

- name: Switch-over | Find the workers that answer
  kraftops.kafka.kafka_switch_over:
    step: read
    mirror: "{{ __kafka_switch.mirror }}"
  register: __kafka_switch_health
  ignore_unreachable: true
  failed_when: false
  when: inventory_hostname in __kafka_switch.workers

- name: Switch-over | Read the permissions
  kraftops.kafka.kafka_write_denial:
    bootstrap: ["{{ __kafka_node.broker }}"]
    mirror: "{{ __kafka_switch_name }}"
  register: __kafka_switch_access
  ignore_unreachable: true
  failed_when: false
  when: inventory_hostname in __kafka_switch.source_brokers + __kafka_switch.target_brokers

# Not with run_once, which would end the play at an unreachable host.
- name: Carry out the steps
  ansible.builtin.include_tasks: switch.yml
  when: inventory_hostname == ansible_play_batch[0]
