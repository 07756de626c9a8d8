---
# Kafka stops first, because the system gives services less time to end than a broker may need.
- name: Reboot | Stop Kafka
  ansible.builtin.systemd_service:
    name: kafka.service
    state: stopped
  register: __kafka_reboot_stopped

- name: Reboot | Upgrade the packages
  kraftops.kafka.system_packages:
    upgrade: true
    manager: "{{ __kafka_system.manager }}"
    release: "{{ __kafka_system.upgrade_release }}"
  when: kafka_reboot_upgrade | bool

# Its unit is enabled, so Kafka starts with the host.
- name: Reboot | Reboot the host
  ansible.builtin.reboot:
    reboot_timeout: "{{ kafka_reboot_timeout }}"
    boot_time_command: systemctl show --property=UserspaceTimestampMonotonic --property=UserspaceTimestamp
    msg: Rebooted by kraftops.kafka.reboot
  register: __kafka_rebooted
