---
- name: Fetch the connectors
  hosts: worker-1
  gather_facts: false
  tasks:
    - name: Converge | Fetch a connector with Maven
      ansible.builtin.command:
        argv: [mvn, -q, -B, "dependency:copy", "-Dartifact={{ item }}", "-DoutputDirectory={{ plugin_folder }}"]
        creates: "{{ plugin_folder }}/{{ plugins[number].file }}"
      loop: ["io.debezium:debezium-connector-postgres:3.7.1.Final:tar.gz:plugin", "org.apache.kafka:connect-file:3.9.2"]
      loop_control: { index_var: number }
      delegate_to: localhost
      vars: { ansible_become: false }

- name: Set up the database
  hosts: monitor-1
  gather_facts: false
  tasks:
    - name: Converge | Install PostgreSQL
      ansible.builtin.apt: { name: postgresql, install_recommends: false, update_cache: true }

    - name: Converge | Let Debezium in
      ansible.builtin.lineinfile: { path: /etc/postgresql/17/main/pg_hba.conf, line: host all debezium all scram-sha-256 }

    - name: Converge | Start PostgreSQL
      ansible.builtin.systemd_service: { name: postgresql@17-main, state: started }

    - name: Converge | Create the user and the table
      ansible.builtin.command:
        cmd: runuser -u postgres psql
        stdin: |
          alter system set wal_level = logical;
          alter system set listen_addresses = '*';
          create user debezium superuser replication password '{{ database_password }}';
          create database shop;
          \connect shop
          create table numbers (id serial primary key);
      register: created
      changed_when: "'CREATE TABLE' in created.stdout"
      notify: Restart PostgreSQL
  handlers:
    - name: Restart PostgreSQL
      ansible.builtin.systemd_service: { name: postgresql@17-main, state: restarted }

- name: Set up Kafka, Connect and the monitoring
  ansible.builtin.import_playbook: ../../site.yml

- name: Speed up the probe
  ansible.builtin.import_playbook: ../shared/quick_probe.yml
