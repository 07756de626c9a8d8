---
- name: Remove | Stop the service
  ansible.builtin.systemd_service:
    name: log_shipper.service
    state: stopped
    enabled: false

- name: Remove | Remove its files
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - /etc/log_shipper
    - "{{ __log_shipper_home }}"
    - "{{ __log_shipper_state }}"
    - "{{ __log_shipper_metrics }}"

- name: Remove | Remove its user
  ansible.builtin.user:
    name: log_shipper
    state: absent
