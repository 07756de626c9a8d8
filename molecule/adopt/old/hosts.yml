---
# Clusters that this collection has not set up, so the inventory has none of its groups and variables. One unit is called kafka, too.
message_bus:
  hosts:
    bus-1: { bus_number: 1, bus_unit: message-bus, old_layout: link }
    bus-2: { bus_number: 2, bus_unit: message-bus, old_layout: folder }
    bus-3: { bus_number: 3, bus_unit: kafka, old_layout: link }
  vars:
    bus_programs: /opt/kafka
    bus_config: /etc/kafka
    bus_agent: -javaagent:/opt/old-agent/jmx_prometheus_javaagent.jar=7071:/opt/old-agent/rules.yml
    bus_version: 3.9.2
    bus_roles: broker,controller
    bus_copies: 3
    bus_quorum: controller.quorum.voters = 1@bus-1:9093,2@bus-2:9093,3@bus-3:9093
audit_log:
  hosts:
    audit-1: { bus_number: 1, bus_unit: message-bus }
  vars:
    bus_version: 4.3.2
    bus_roles: broker,controller
    bus_copies: 1
    bus_quorum: controller.quorum.bootstrap.servers = audit-1:9093
stock_feed:
  hosts:
    stock-1: { bus_number: 1, bus_unit: message-bus, bus_roles: controller }
    stock-2: { bus_number: 2, bus_unit: message-bus, bus_roles: broker }
  vars:
    bus_version: 3.9.2
    bus_copies: 1
    bus_quorum: controller.quorum.voters = 1@stock-1:9093
