---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: site
    unless: __kafka_model

- name: Remove the shipper
  ansible.builtin.include_tasks: remove.yml
  when: not log_shipper_enabled | bool

- name: Set up the log shipper
  kraftops.kafka.component:
    role: log_shipper

- name: Let systemd forget the shipper
  ansible.builtin.systemd_service:
    daemon_reload: true
  when: not log_shipper_enabled | bool
