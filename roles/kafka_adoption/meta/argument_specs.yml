---
argument_specs:
  main:
    short_description: (Internal) Describes a running cluster of another installation as an inventory
    description:
      - Reads how Kafka runs on each host, and writes an inventory of this collection on the control node. Changes nothing on the hosts.
      - Internal. Run the playbook C(kraftops.kafka.adopt).
    options:
      kafka_adopt_hosts:
        description: Hosts with the nodes of one running cluster, as a pattern of Ansible. For use on the command line (-e).
        type: str
        default: ""
      kafka_adopt_inventory:
        description: New folder on the control node for the inventory; the cluster gets its name. Only shows what would change if empty. For use
          on the command line (-e).
        type: str
        default: ""
