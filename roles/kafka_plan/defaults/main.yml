---
# What to do about unmanaged dynamic properties, which were set outside the inventory: report or remove.
kafka_foreign_overrides: report

# Name of the cluster that kraftops.kafka.upgrade may upgrade although its brokers have seen clients that are too old.
kafka_confirm_old_clients: ""

# Combined nodes that may give up their vote and become brokers, after they were taken out of kafka_controllers.
kafka_change_roles: []

# Restart every node, even without pending changes. For use on the command line (-e).
kafka_restart_all: false

# Maximum number of nodes to restart in one run; the others are reported as pending. 0 for no limit.
kafka_roll_max_nodes: 0

# File on the control node for the plan as JSON; empty for none.
kafka_plan_file: ""
