---
- name: Fetch the connectors and the driver
  hosts: worker-1
  gather_facts: false
  vars: { ansible_become: false }
  tasks:
    - name: Converge | Fetch a jar with Maven
      ansible.builtin.command:
        argv: [mvn, -q, -B, "dependency:copy", "-Dartifact={{ item }}", "-DoutputDirectory={{ plugin_folder }}"]
        creates: "{{ plugin_folder }}/{{ item.split(':')[1:] | join('-') }}.jar"
      loop: ["org.mariadb.jdbc:mariadb-java-client:3.5.11", "org.apache.kafka:connect-file:3.9.2"]
      delegate_to: localhost

    - name: Converge | Pack Debezium
      ansible.builtin.shell:
        cmd: |
          set -e
          mvn -q -B -f {{ playbook_dir | quote }}/files/pom.xml dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory="$PWD/mariadb"
          jar --create --no-manifest --file {{ archive }} mariadb
          sha256sum {{ archive }} >{{ archive }}.sha256
        chdir: "{{ plugin_folder }}"
        creates: "{{ archive }}.sha256"
      delegate_to: localhost

- name: Set up the database and the repository
  hosts: worker-1
  gather_facts: false
  tasks:
    - name: Converge | Install MariaDB
      ansible.builtin.apt: { name: mariadb-server, install_recommends: false, update_cache: true }

    - name: Converge | Switch on the binary log
      ansible.builtin.copy:
        dest: /etc/mysql/mariadb.conf.d/90-debezium.cnf
        content: "[mariadbd]\nlog_bin\nbinlog_format=row\nserver_id=1\n"
        mode: "0644"
      register: configured

    - name: Converge | Start MariaDB
      ansible.builtin.systemd_service: { name: mariadb, state: "{{ 'restarted' if configured.changed else 'started' }}" }

    - name: Converge | Create the user and the table
      ansible.builtin.command:
        cmd: mariadb
        stdin: |
          create user debezium@localhost identified by '{{ database_password }}';
          grant all on *.* to debezium@localhost;
          create database shop;
          create table shop.numbers (id int primary key auto_increment);
          insert into shop.numbers values (), (), ();
        creates: /var/lib/mysql/shop

    - name: Converge | Fill the repository
      ansible.builtin.copy: { src: "{{ item }}", dest: /srv/repository/, mode: "0644" }
      loop: [repository.py, "{{ plugin_folder }}/{{ driver.file }}"]

    - name: Converge | Write its password
      ansible.builtin.copy: { content: "{{ repository_password }}", dest: /srv/repository/.password, mode: "0600" }

    - name: Converge | Start the repository
      ansible.builtin.command:
        cmd: systemd-run --unit=repository --working-directory=/srv/repository python3 repository.py
        creates: /run/systemd/transient/repository.service

- name: Install Kafka Streams
  hosts: node-1
  gather_facts: false
  tasks:
    - name: Converge | Install Kafka Streams
      kraftops.kafka.artifact_install: { component: kafka_streams, version: 4.3.2, source: "{{ kafka_artifacts }}" }

- name: Set up Kafka and Connect
  ansible.builtin.import_playbook: ../../site.yml
