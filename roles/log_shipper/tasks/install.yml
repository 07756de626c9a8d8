---
# If the host has no rsyslog yet, the package must not start one, which would write /var/log/syslog.
- name: Install | Check whether the host has rsyslog
  ansible.builtin.stat:
    path: /usr/sbin/rsyslogd
  register: __log_shipper_rsyslog

- name: Install | Prevent the package from starting rsyslog
  ansible.builtin.systemd_service:
    name: rsyslog.service
    masked: true
  when: not __log_shipper_rsyslog.stat.exists

# The comparison has found a package missing, because apt's package lists may be recent but empty, so that cache_valid_time would not help.
- name: Install | Install rsyslog and its output module for search servers
  kraftops.kafka.system_packages:
    name: [rsyslog, rsyslog-elasticsearch]
  when: "'apt' in __kafka_compared.components.log_shipper.steps"

# An existing user that the preflight found is left unchanged.
- name: Install | Create its user
  ansible.builtin.user:
    name: log_shipper
    system: true
    create_home: false
    home: /nonexistent
    shell: /usr/sbin/nologin
  when: "'log_shipper' not in ((__kafka_report | default({})).report.users | default({}))"
