---
# Only after the restart: a controller that runs would register again.
- name: Unregister | Remove the registrations of brokers as controllers
  kraftops.kafka.kafka_registration:
    nodes: "{{ __kafka_cluster_nodes }}"
    controllers: "{{ __kafka_former_controllers }}"
