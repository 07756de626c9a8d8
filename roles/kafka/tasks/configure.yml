---
# Before the files and the format, with which a reboot or systemd itself could start the broker.
- name: Configure | Hold the broker back
  kraftops.kafka.kafka_hold:
    state: stopped
  register: __kafka_hold
  when: __kafka_held | bool

- name: Configure | Group the brokers that are held back
  ansible.builtin.group_by:
    key: kafka_held
  changed_when: false
  when: __kafka_held | bool and not ansible_check_mode

- name: Configure | Write the files
  kraftops.kafka.component:
    role: kafka
    stage: [files, secrets, commands]
  register: __kafka_configured

# Its current attempt has read the old files, and would succeed with them as soon as there is a quorum. The next one could
# find a directory half formatted.
- name: Configure | Stop a node that keeps restarting, until it is set up
  kraftops.kafka.kafka_stop:
    unless_running: true
  register: __kafka_loop_ended
  when:
    - __kafka_decision.started and not __kafka_running and not __kafka_held | bool
    - __kafka_configured is changed or __kafka_decision.format != 'none'

- name: Configure | Write the manifest
  kraftops.kafka.component:
    role: kafka
    stage: manifest
