---
# Host with the copy of the metadata log from which to recover; only shows what is possible if empty. For use on the command line (-e).
kafka_recover_from: ""

# Brokers whose copies kraftops.kafka.recover_partitions gives up; only shows the other copies if empty. For use on the command line (-e).
kafka_recover_without: []
