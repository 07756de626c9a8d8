---
# Apache's tarball with a user, paths, ports and a unit of its own, and with TLS, logins and ACLs for clients.
- name: Set up Kafka without this collection
  hosts: bus-1
  become: true
  gather_facts: false
  vars:
    bus_home: /srv/message-bus
    bus_manifest: "{{ lookup('ansible.builtin.file', kafka_artifacts ~ '/manifest.json') | from_json }}"
    bus_archive: "{{ bus_manifest.artifacts | selectattr('name', 'eq', 'kafka') | selectattr('version', 'eq', '3.9.2') | first }}"
    bus_java: /usr/bin/java $KAFKA_OPTS -Xms384m -Xmx384m -XX:TieredStopAtLevel=1 -cp {{ bus_home }}/kafka_2.13-3.9.2/libs/*
  tasks:
    - name: Install Java
      ansible.builtin.apt:
        name: [openjdk-21-jre-headless, openssl]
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
        mode: "0750"
      loop: ["{{ bus_home }}", "{{ bus_home }}/logs", /srv/messages, /etc/kafka]

    - name: Unpack Kafka
      ansible.builtin.unarchive:
        src: "{{ kafka_artifacts }}/{{ bus_archive.file }}"
        dest: "{{ bus_home }}"
        owner: bus
        creates: "{{ bus_home }}/kafka_2.13-3.9.2"

    - name: Write the configuration
      ansible.builtin.template:
        src: "{{ item.src }}"
        dest: "{{ item.dest }}"
        owner: bus
        mode: "0640"
      loop:
        - {src: server.properties.j2, dest: "{{ bus_home }}/server.properties"}
        - {src: ../adopt/templates/log4j.properties.j2, dest: "{{ bus_home }}/log4j.properties"}
        - {src: ../adopt/templates/message-bus.service.j2, dest: /etc/systemd/system/message-bus.service}
      loop_control: {label: "{{ item.dest }}"}

    - name: Make a certificate, and format the directory
      ansible.builtin.shell:
        cmd: |
          set -ef
          openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=bus-1 -addext subjectAltName=DNS:bus-1 -keyout bus.pem -out ca.crt
          cat ca.crt >>bus.pem
          {{ bus_java }} kafka.tools.StorageTool format --cluster-id q1Sh-9_ISia_zwGINzRvyQ --config server.properties
          chown -R bus:bus . /srv/messages
        chdir: "{{ bus_home }}"
        creates: /srv/messages/meta.properties

    - name: Start Kafka
      ansible.builtin.systemd_service:
        name: message-bus.service
        enabled: true
        state: started
        daemon_reload: true
