---
- name: Install what the source on ZooKeeper needs
  hosts: monitor-1
  gather_facts: false
  tasks:
    - name: Converge | Install Java
      ansible.builtin.apt: { name: openjdk-21-jre-headless, install_recommends: false, update_cache: true }

    - name: Converge | Install Kafka 3.9
      kraftops.kafka.artifact_install: { component: kafka, version: 3.9.2, source: "{{ kafka_artifacts }}" }

- name: Set up Kafka, Connect and the monitoring
  ansible.builtin.import_playbook: ../../site.yml

- name: Speed up the probe
  ansible.builtin.import_playbook: ../shared/quick_probe.yml
