---
- name: Connect | Set the log levels, and read them back
  kraftops.kafka.kafka_connect_log_levels:
    levels: "{{ __kafka_connect_logging.levels }}"
    files: "{{ __kafka_connect_logging.files }}"
  vars:
    __kafka_connect_logging: "{{ __kafka_model | kraftops.kafka.connect_log_config(inventory_hostname) }}"
  register: __kafka_connect_levels
  failed_when: false

# In a plan, the worker may not have started yet.
- name: Connect | Fail if the worker lacks its log levels
  kraftops.kafka.refuse:
    msg: "{{ inventory_hostname }}: the worker's log levels were not set: {{ __kafka_connect_levels.msg }}"
    next_steps:
      - {text: Set up and start the worker, playbook: connect}
  when: __kafka_connect_levels.lines is not defined and not __kafka_connect_checks | bool

- name: Connect | Show the changes of log levels
  kraftops.kafka.show_text:
    title: "Log levels of the worker {{ inventory_hostname }}:"
    lines: "{{ __kafka_connect_levels.lines }}"
  when: __kafka_connect_levels.lines | default([]) | length > 0
