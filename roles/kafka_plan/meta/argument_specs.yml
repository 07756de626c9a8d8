---
argument_specs:
  main:
    short_description: (Internal) Plans changes of running nodes, and applies live ones
    description:
      - Compares the inventory with files, processes and live configs, plans the changes, and applies those that Kafka can change live.
      - Internal. Run the playbook C(kraftops.kafka.plan) to see the changes, and C(kraftops.kafka.site) to apply them.
    options:
      kafka_foreign_overrides:
        description: What to do about unmanaged dynamic properties, which were set outside the inventory. Pass remove with -e, because it is ignored
          in the inventory.
        type: str
        default: report
        choices:
          - report
          - remove
      kafka_confirm_old_clients:
        description: Name of the cluster that kraftops.kafka.upgrade may upgrade although its brokers have seen clients that are too old.
        type: str
        default: ''
      kafka_change_roles:
        description: Combined nodes that may give up their vote and become brokers, after they were taken out of kafka_controllers.
        type: raw
        default: []
      kafka_restart_all:
        description: Restart every node, even without pending changes. For use on the command line (-e).
        type: bool
        default: false
      kafka_roll_max_nodes:
        description: Maximum number of nodes to restart in one run; the others are reported as pending. 0 for no limit.
        type: int
        default: 0
      kafka_plan_file:
        description: File on the control node for the plan as JSON; empty for none.
        type: str
        default: ''
