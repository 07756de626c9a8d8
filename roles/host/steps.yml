---
# The steps that prepare a host for Kafka. They are not Ansible tasks: see "Steps" in docs/architecture.md.

# This file is written even if needrestart is not installed, because it may be installed later.
- name: Keep needrestart from restarting Kafka
  config_files:
    directories: [{path: /etc/needrestart/conf.d}]
    files: [{path: /etc/needrestart/conf.d/kafka.conf, template: needrestart.conf.j2}]

- name: Install packages
  packages:
    name: "{{ host_packages + (['java'] if host_install_java | bool else []) }}"

- name: Create the user kafka
  account: {name: kafka, uid: "{{ host_kafka_uid }}", gid: "{{ host_kafka_gid }}"}

- name: Warn about kernel settings that stay loaded
  when: __host_owns_kernel | bool
  leftovers:
    warning: kernel_settings_stay
    glob: "{{ __host_sysctl_file }}"
    pattern: ^([^#\s]+) =
    declared: "{{ __host_wanted | list }}"
    msg: >-
      host_sysctl no longer has <found>. The kernel keeps the old values until the host reboots.
      Run the playbook kraftops.kafka.reboot after site, or set the values with `sysctl --write`.

- name: Write kernel settings
  config_files:
    files: [{path: "{{ __host_sysctl_file }}", template: sysctl.conf.j2}]

- name: Load kernel settings
  when: __host_owns_kernel | bool
  sysctl: {settings: "{{ __host_sysctl }}", file: "{{ __host_sysctl_file }}"}
