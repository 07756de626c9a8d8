---
argument_specs:
  main:
    short_description: (Internal) Measures what a cluster can carry
    description:
      - Writes to temporary topics with Kafka's performance tool, and reports throughput, latency and the limiting resource.
      - Internal. Run the playbook C(kraftops.kafka.load_test).
    options:
      kafka_load_test_seconds:
        description: Seconds that each of the three rounds measures after its warm-up, from 5 to 600; rounded up to a multiple of 5.
        type: int
        default: 20
      kafka_load_test_max_bytes:
        description: The most that the test stores on each broker. Every data directory must have twice as much free.
        type: str
        default: 16GiB
      kafka_load_test_message_bytes:
        description: Size of a message in bytes, from 100 to 1000000.
        type: int
        default: 1000
      kafka_load_test_producers:
        description: Producers on each broker's host, from 1 to 16. Each is a JVM with a heap of up to 512 MiB.
        type: int
        default: 2
      kafka_load_test_file:
        description: File on the control node for the report as JSON; empty for none.
        type: str
        default: ""
      kafka_confirm_load_test:
        description: Test a cluster although it has traffic; true, or the name of the cluster.
        type: raw
        default: false
