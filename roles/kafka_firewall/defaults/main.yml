---
# Open the collection's ports in a running firewalld or ufw (docs/systems.md). If false, no playbook touches the firewall, and its rules stay.
kafka_firewall_enabled: false
# Networks of the applications, which may reach the brokers' ports for clients.
kafka_firewall_clients: []
# Networks of the people who may reach Grafana, Prometheus and Alertmanager.
kafka_firewall_viewers: []
# Networks of a Prometheus outside the group monitoring, which may reach all metrics.
kafka_firewall_scrapers: []
# Networks that may reach all of Kafka's ports: for nodes whose connections come from another address than their kafka_address.
kafka_firewall_nodes: []
