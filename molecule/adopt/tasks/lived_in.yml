---
# A host with a past, for the scenarios adopt and found. With old_layout: link, /opt/kafka points to the programs; with folder, it has them.
- name: Give the host a past
  vars:
    lived_artifacts: "{{ (lookup('ansible.builtin.file', kafka_artifacts ~ '/manifest.json') | from_json).artifacts }}"
    lived_home: "{{ '/opt/kafka' if old_layout == 'folder' else '/opt/kafka_2.13-' ~ lived_archive.version }}"
  block:
    - name: Create the folders
      ansible.builtin.file:
        path: "{{ item }}"
        state: directory
        group: "{{ 'bus' if item == '/etc/kafka' else 'root' }}"
        mode: "{{ '0750' if item == '/etc/kafka' else '0755' }}"
      loop: ["{{ lived_home }}", /etc/kafka, /opt/old-agent, /opt/host-metrics, /var/lib/node_exporter/textfile]

    - name: Unpack Kafka and the node exporter
      ansible.builtin.unarchive:
        src: "{{ kafka_artifacts }}/{{ item.file }}"
        dest: "{{ item.dest }}"
        extra_opts: [--strip-components=1]
        creates: "{{ item.dest }}/{{ item.creates }}"
      loop:
        - {file: "{{ lived_archive.file }}", dest: "{{ lived_home }}", creates: libs}
        - {file: "{{ (lived_artifacts | selectattr('name', 'eq', 'node_exporter') | first).file }}", dest: /opt/host-metrics, creates: node_exporter}

    - name: Link to Kafka
      ansible.builtin.file:
        src: "{{ lived_home }}"
        dest: /opt/kafka
        state: link
      when: old_layout == 'link'

    - name: Copy the JMX agent
      ansible.builtin.copy:
        src: "{{ kafka_artifacts }}/{{ (lived_artifacts | selectattr('name', 'eq', 'jmx_exporter') | first).file }}"
        dest: /opt/old-agent/jmx_prometheus_javaagent.jar
        mode: "0644"

    - name: Write the agent's rules, the exporter's unit, and a secret that only its folder protects
      ansible.builtin.copy:
        dest: "{{ item.dest }}"
        content: "{{ item.content }}"
        mode: "0644"
      loop_control: {label: "{{ item.dest }}"}
      loop:
        - {dest: /opt/old-agent/rules.yml, content: "includeObjectNames: ['kafka.server:type=ReplicaManager,*']\n"}
        - {dest: /etc/kafka/admin.properties, content: "ssl.key.password=planted-passw0rd-4711\n"}
        - dest: /etc/systemd/system/host-metrics.service
          content: |
            [Service]
            User=nobody
            ExecStart=/opt/host-metrics/node_exporter --collector.textfile.directory /var/lib/node_exporter/textfile

    - name: Start the node exporter
      ansible.builtin.systemd_service:
        name: host-metrics.service
        state: started
        daemon_reload: true
