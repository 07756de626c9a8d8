---
- name: Unpack Kafka as people do who run it without this collection
  hosts: all
  become: true
  gather_facts: false
  vars:
    old_manifest: "{{ (lookup('ansible.builtin.file', kafka_artifacts ~ '/manifest.json') | from_json).artifacts }}"
    old_archive: "{{ old_manifest | selectattr('name', 'eq', 'kafka') | selectattr('version', 'eq', old_version) | first }}"
  tasks:
    - name: Install Java
      ansible.builtin.apt:
        name: openjdk-21-jre-headless
        update_cache: true
        install_recommends: false

    - name: Create the user, whose home will have the programs and the secrets
      ansible.builtin.user:
        name: bus
        system: true
        home: /home/bus

    - name: Unpack Kafka
      ansible.builtin.unarchive:
        src: "{{ kafka_artifacts }}/{{ old_archive.file }}"
        dest: /home/bus
        creates: /home/bus/kafka_2.13-{{ old_version }}
      when: old_layout is not defined

    - name: Add what a host collects over the years
      ansible.builtin.include_tasks: ../adopt/tasks/lived_in.yml
      vars:
        lived_archive: "{{ old_archive }}"
      when: old_layout is defined

    - name: Copy the library of the Python client
      ansible.builtin.copy:
        src: "{{ kafka_artifacts }}/{{ (old_manifest | selectattr('name', 'eq', 'kafka_python') | first).file }}"
        dest: /root/kafka_python.whl
        mode: "0644"
      when: "'clients' in group_names"
