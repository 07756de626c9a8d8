---
# Directories to confirm as new or replaced, each as host:/directory. For use on the command line (-e).
kafka_accept_new_disk: []

# Names of the warnings that runs only count, as each warning prints it in brackets (docs/warnings.md).
kafka_acknowledged_warnings: []

# Seconds by which the clocks of a cluster's hosts may differ before a run stops. The largest value of any host applies to all.
kafka_clock_tolerance: 1

# Name of the cluster for which kraftops.kafka.security may open a secured cluster, or cut off clients without TLS. For use on the command line (-e).
kafka_confirm_security: ""

# Comma-separated inventory names of the nodes that kraftops.kafka.replace starts with new disks, or on new hosts, under their old ids.
# For use on the command line (-e).
kafka_replace: ""
