---
# What people have who have unpacked Apache's tarball: their own user, paths and unit, and one directory for everything.
- name: Set up Kafka clusters without this collection
  hosts: message_bus:audit_log:stock_feed
  become: true
  gather_facts: false
  vars:
    bus_home: /srv/message-bus
    bus_manifest: "{{ lookup('ansible.builtin.file', kafka_artifacts ~ '/manifest.json') | from_json }}"
    bus_archive: "{{ bus_manifest.artifacts | selectattr('name', 'eq', 'kafka') | selectattr('version', 'eq', bus_version) | first }}"
    bus_java: /usr/bin/java -Xms384m -Xmx384m -XX:TieredStopAtLevel=1 -cp {{ bus_programs | default(bus_home ~ '/kafka_2.13-' ~ bus_version) }}/libs/*
  tasks:
    - name: Install Java
      ansible.builtin.apt:
        name: openjdk-21-jre-headless
        update_cache: true
        install_recommends: false

    - name: Create the user
      ansible.builtin.user:
        name: bus
        system: true
        home: "{{ bus_home }}"

    - name: Create the directories
      ansible.builtin.file:
        path: "{{ item }}"
        state: directory
        owner: bus
        group: bus
        mode: "0755"
      loop: ["{{ bus_home }}", "{{ bus_home }}/logs", /srv/messages]

    - name: Unpack Kafka
      ansible.builtin.unarchive:
        src: "{{ kafka_artifacts }}/{{ bus_archive.file }}"
        dest: "{{ bus_home }}"
        creates: "{{ bus_home }}/kafka_2.13-{{ bus_version }}"
      when: old_layout is not defined

    - name: Add what a host collects over the years
      ansible.builtin.include_tasks: tasks/lived_in.yml
      vars:
        lived_archive: "{{ bus_archive }}"
      when: old_layout is defined

    - name: Write the configuration
      ansible.builtin.template:
        src: "{{ item.src }}"
        dest: "{{ item.dest }}"
        owner: bus
        mode: "0640"
      loop:
        - {src: server.properties.j2, dest: "{{ bus_config | default(bus_home) }}/server.properties"}
        - {src: log4j.properties.j2, dest: "{{ bus_config | default(bus_home) }}/log4j.properties"}
        - {src: message-bus.service.j2, dest: "/etc/systemd/system/{{ bus_unit }}.service"}
      loop_control: {label: "{{ item.dest }}"}

    - name: Format the directory
      ansible.builtin.command:
        argv: >-
          {{ bus_java.split(' ') + ['kafka.tools.StorageTool', 'format', '--cluster-id', 'q1Sh-9_ISia_zwGINzRvyQ',
             '--config', (bus_config | default(bus_home)) ~ '/server.properties'] + (['--standalone'] if 'bootstrap' in bus_quorum else []) }}
        creates: /srv/messages/meta.properties
      become: true
      become_user: bus

    - name: Start Kafka
      ansible.builtin.systemd_service:
        name: "{{ bus_unit }}.service"
        enabled: true
        state: started
        daemon_reload: true
