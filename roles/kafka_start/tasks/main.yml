---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: site
    unless: __kafka_model

- name: Start the brokers that are held back
  ansible.builtin.include_tasks: release.yml

- name: Start | Show why the other brokers must not start
  kraftops.kafka.show_text:
    lines: "{{ __kafka_starts.lines }}"
  when: inventory_hostname == __kafka_start_reader

- name: Start | Stop if a broker is still held back
  kraftops.kafka.refuse:
    msg: Some brokers were not started (reasons above). They remain held back, so neither a reboot nor systemctl will start them.
    next_steps: "{{ __kafka_starts.next_steps }}"
  when: inventory_hostname == __kafka_start_reader and __kafka_starts.refusals | length > 0
