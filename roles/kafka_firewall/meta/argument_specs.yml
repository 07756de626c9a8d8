---
argument_specs:
  main:
    short_description: (Internal) Ports of Kafka and its monitoring in firewalld or ufw
    description:
      - Opens each port to those who need it, and removes its own rules when they are no longer needed.
      - Never switches a firewall on, and changes no other rule.
      - Internal. Run the playbook C(kraftops.kafka.site).
    options:
      kafka_firewall_enabled:
        description: >-
          Open the collection's ports in a running firewalld or ufw (docs/systems.md). If false, no playbook touches the firewall,
          and its rules stay.
        type: bool
        default: false
      kafka_firewall_clients:
        description: >-
          Networks of the applications, which may reach the brokers' ports for clients.
        type: list
        elements: str
        default: []
      kafka_firewall_viewers:
        description: >-
          Networks of the people who may reach Grafana, Prometheus and Alertmanager.
        type: list
        elements: str
        default: []
      kafka_firewall_scrapers:
        description: >-
          Networks of a Prometheus outside the group monitoring, which may reach all metrics.
        type: list
        elements: str
        default: []
      kafka_firewall_nodes:
        description: "Networks that may reach all of Kafka's ports and Connect's REST API: for nodes whose connections come from another address than
          their kafka_address."
        type: list
        elements: str
        default: []
