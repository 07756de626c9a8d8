---
- name: Install | Keep needrestart from restarting Kafka
  kraftops.kafka.config_files:
    directories: "{{ __host_needrestart.directories }}"
    files: "{{ __host_needrestart.files }}"

- name: Install | Install packages
  kraftops.kafka.system_packages:
    name: "{{ __host_wanted_packages }}"
    cache_valid_time: 86400

# An existing user or group that the preflight found is left unchanged, because it may own files.
- name: Install | Create the group kafka
  ansible.builtin.group:
    name: kafka
    gid: "{{ (host_kafka_gid | int > 0) | ternary(host_kafka_gid, omit) }}"
    system: true
  when: "'kafka' not in __host_groups"

- name: Install | Create the user kafka
  ansible.builtin.user:
    name: kafka
    uid: "{{ (host_kafka_uid | int > 0) | ternary(host_kafka_uid, omit) }}"
    group: kafka
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin
  when: "'kafka' not in __host_users"
