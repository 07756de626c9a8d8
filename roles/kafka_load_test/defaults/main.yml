---
# Seconds that each of the three rounds measures after its warm-up, from 5 to 600; rounded up to a multiple of 5.
kafka_load_test_seconds: 20

# The most that the test stores on each broker. Every data directory must have twice as much free.
kafka_load_test_max_bytes: 16GiB

# Size of a message in bytes, from 100 to 1000000.
kafka_load_test_message_bytes: 1000

# Producers on each broker's host, from 1 to 16. Each is a JVM with a heap of up to 512 MiB.
kafka_load_test_producers: 2

# File on the control node for the report as JSON; empty for none.
kafka_load_test_file: ""

# Test a cluster although it has traffic; true, or the name of the cluster.
kafka_confirm_load_test: false
