---
# Whatever was skipped or has failed earlier in the run, a node stops only if its next start will find its files.

# Playbooks that only restart write no other file before the turn. These are named after their content, so the running node is not affected.
- name: Gate | Write the keys and certificates of the token issuer
  kraftops.kafka.config_files:
    directories: [{path: /etc/kafka/oauth}]
    files: "{{ __kafka_turn_files | selectattr('path', 'in', __kafka_oauth.files | map(attribute='path') | list) | list }}"
  when: __kafka_oauth.files | length > 0

- name: Gate | Check the files that the next start needs
  kraftops.kafka.kafka_start_info:
    files: "{{ __kafka_turn_files | items2dict(key_name='path', value_name='content') }}"
    prepared: "{{ __kafka_data_directories }}"
  register: __kafka_start_files

# The end of the turn prints the way out.
- name: Gate | Fail if Kafka could not start again
  ansible.builtin.fail:
    msg: >-
      Kafka on {{ inventory_hostname }} was not stopped, because it could not start again: {{ __kafka_start_files.problems | join('; ') }}.
  when: __kafka_start_files.problems | length > 0
