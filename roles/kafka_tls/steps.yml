---
# The steps that set up a node's certificates. They are not Ansible tasks: see "Steps" in docs/architecture.md.

- when: __kafka_node.step > 0
  block:
    - name: Install openssl
      packages: {name: [openssl]}

    # Members of this group may use Kafka's command line tools on this host. The collection adds no members.
    - name: Create the group of administrators
      group: {name: "{{ __kafka_tls_group }}"}

- stage: certificates
  when: __kafka_node.step > 0
  block:
    # Paths must match module_utils/_base/identity.py.
    - name: Issue or renew the certificates
      kafka_certificates:
        folder: "{{ __kafka_cluster.tls_dir }}"
        days: "{{ __kafka_cluster.tls_days }}"
        cluster: "{{ __kafka_cluster.name }}"
        names: "{{ __kafka_node.tls_names }}"
        certificates:
          - {path: /etc/kafka/tls/node.pem, name: kafka-node, group: kafka}
          - {path: /etc/kafka/tls/admin.pem, name: kraftops-admin, group: "{{ __kafka_tls_group }}"}
        mode: "{{ __kafka_cluster.tls_mode }}"
        owner: "{{ inventory_hostname }}"
        trust: /etc/kafka/tls/trust.pem

    - name: Configure the command line tools
      config_files:
        directories: [{path: /etc/kafka}, {path: /etc/kafka/tls}]
        files:
          - {path: /etc/kafka/client.properties, template: client.properties.j2, group: "{{ __kafka_tls_group }}", mode: "0640"}

    - vars:
        __kafka_tls_own: "{{ query('kraftops.kafka.listener_certificates', __kafka_model, inventory_hostname) }}"
      block:
        - name: Write the certificates of listeners that have their own
          when: __kafka_tls_own | length > 0
          config_files: {files: "{{ __kafka_tls_own }}"}
