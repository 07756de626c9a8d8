---
# Runs on one node, for the __kafka_authority that is about to take a step. The workers may be outside the limit of the run.
- name: Authority | Read which authorities the workers trust
  kraftops.kafka.kafka_connect_trust_info:
    authorities: "{{ lookup('ansible.builtin.file', __kafka_authority.folder ~ '/ca.crt') }}"
  become: true
  delegate_to: "{{ item }}"
  loop: "{{ (__kafka_model | kraftops.kafka.connect_access(__kafka_authority.cluster)).clients }}"
  register: __kafka_connect_trust
  any_errors_fatal: false # otherwise Ansible silently ends the play, although the error is ignored
  ignore_unreachable: true
  failed_when: false

- name: Authority | Stop if Connect would be cut off
  kraftops.kafka.refuse:
    msg: >-
      {{ __kafka_behind | map(attribute='item') | join(', ') }}: not ready for the next step. On {{ __kafka_behind[0].item }},
      {{ 'the new authority is not yet trusted by ' ~ __kafka_behind[0].lines[:5] | join(', ') if __kafka_behind[0].lines is defined
         else 'the worker did not answer, and may need the previous authority' }}. Nothing was changed.
    next_steps:
      - {text: "Declare all connectors, take lost workers out of the inventory, and bring the others up to date", playbook: connect, limit: all}
      - {text: Then take the next step, playbook: again}
  vars:
    __kafka_behind: >-
      {{ __kafka_connect_trust.results | rejectattr('lines', 'defined') | list
         + __kafka_connect_trust.results | selectattr('lines', 'defined') | selectattr('lines') | list }}
  when: __kafka_behind | length > 0
