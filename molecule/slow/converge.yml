---
- name: Set up the cluster
  ansible.builtin.import_playbook: ../../site.yml

- name: Install what drops packets
  hosts: kafka_brokers
  gather_facts: false
  tasks:
    - name: Converge | Install nftables
      ansible.builtin.apt:
        name: nftables
        install_recommends: false
        update_cache: true
