---
# Racks to take away; a list, or comma-separated text.
kafka_what_if_rack: []

# Nodes to take away at the same time, by inventory name; a list, or comma-separated text.
kafka_what_if_hosts: []

# File on the control node for the answers as JSON, with every partition; empty for none.
kafka_what_if_file: ""
