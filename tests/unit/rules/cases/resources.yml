---
KafkaRequestHandlersSaturated:
  labels: {cluster: a, instance: b1}
  from: 1m
  settles: 2m
  # Idle nanoseconds a minute.
  series:
    kafka_server_kafkarequesthandlerpool_requesthandleravgidle_nanoseconds_total{cluster="a", instance="b1"}: $idle
  fires: [{idle: 0+17400000000}]
  quiet: [{idle: 0+18600000000}]
KafkaRequestHandlersExhausted:
  labels: {cluster: a, instance: b1}
  from: 1m
  settles: 2m
  series:
    kafka_server_kafkarequesthandlerpool_requesthandleravgidle_nanoseconds_total{cluster="a", instance="b1"}: $idle
  fires: [{idle: 0+5700000000}]
  quiet: [{idle: 0+6300000000}]
KafkaNetworkThreadsSaturated:
  labels: {cluster: a, instance: b1}
  series: {'kafka_network_socketserver_networkprocessoravgidle_percent{cluster="a", instance="b1"}': $idle}
  fires: [{idle: 0.29}]
  quiet: [{idle: 0.31}]
KafkaAcceptorBlocked:
  labels: {cluster: a, instance: b1, listener: INTERNAL}
  series: {'kafka_network_acceptor_acceptorblocked_percent{cluster="a", instance="b1", listener="INTERNAL"}': $blocked}
  fires: [{blocked: 0.11}]
  quiet: [{blocked: 0.09}]
KafkaRequestQueueFilling:
  labels: {cluster: a, instance: b1}
  series: {'kafka_network_requestchannel_requestqueuesize{cluster="a", instance="b1"}': $size}
  fires: [{size: 251}]
  quiet: [{size: 250}]
KafkaProduceLatencyHigh:
  labels: {cluster: a, instance: b1, request: Produce, quantile: "0.99"}
  series:
    kafka_network_requestmetrics_totaltimems{cluster="a", instance="b1", request="Produce", quantile="0.99"}: $time
    kafka_network_requestmetrics_totaltimems{cluster="a", instance="b1", request="FetchConsumer", quantile="0.99"}: 9000
  fires: [{time: 1010}]
  quiet: [{time: 990}]
KafkaRequestErrors:
  labels: {cluster: a, request: Produce}
  from: 1m
  settles: 2m
  series:
    kafka_network_requestmetrics_errors_total{cluster="a", instance="b1", request="Produce", error="NONE"}: $good
    kafka_network_requestmetrics_errors_total{cluster="a", instance="b1", request="Produce", error="NOT_ENOUGH_REPLICAS"}: $bad
  fires: [{good: 0+94, bad: 0+6}]
  quiet: [{good: 0+96, bad: 0+4}]
KafkaFailedProduceRequests:
  labels: {cluster: a, instance: b1}
  from: 1m
  settles: 2m
  series: {'kafka_server_brokertopicmetrics_failedproducerequests_total{cluster="a", instance="b1"}': $count}
  fires: [{count: 0+1}]
  quiet: [{count: 8}]
KafkaClientsThrottled:
  # Only b1 names its clients.
  labels:
    - {cluster: a, instance: b1, quota: Produce, user: alice, client_id: app}
    - {cluster: a, instance: b2, request: Produce, quantile: "0.99"}
  series:
    kafka_server_quota_throttle_time_ms{cluster="a", instance="b1", quota="Produce", user="alice", client_id="app"}: $time
    kafka_network_requestmetrics_throttletimems{cluster="a", instance="b1", request="Produce", quantile="0.99"}: $time
    kafka_network_requestmetrics_throttletimems{cluster="a", instance="b2", request="Produce", quantile="0.99"}: $time
  fires: [{time: 101}]
  quiet: [{time: 99}]
KafkaFileDescriptorsHigh:
  labels: {cluster: a, instance: b1, job: kafka}
  series:
    process_open_fds{job="kafka", cluster="a", instance="b1"}: $open
    process_max_fds{job="kafka", cluster="a", instance="b1"}: 1000
  fires: [{open: 810}]
  quiet: [{open: 790}]
KafkaFlushSlow:
  labels: {cluster: a, instance: b1, quantile: "0.99"}
  from: 1m
  settles: 6m
  # Seconds that 1000 writes take together.
  series:
    kafka_log_logflushstats_logflushrateandtimems{cluster="a", instance="b1", quantile="0.99"}: $time
    node_disk_write_time_seconds_total{cluster="a", instance="b1", device="sda"}: $writing
    node_disk_writes_completed_total{cluster="a", instance="b1", device="sda"}: 0+1000
  fires: [{time: 1010, writing: 0+51}]
  quiet: [{time: 990, writing: 0+51}, {time: 8000, writing: 0+49}]
KafkaJvmHeapHigh:
  labels: {cluster: a, instance: b1, job: kafka, area: heap}
  series:
    jvm_memory_used_bytes{job="kafka", cluster="a", instance="b1", area="heap"}: $used
    jvm_memory_max_bytes{job="kafka", cluster="a", instance="b1", area="heap"}: 1000
    jvm_memory_used_bytes{job="kafka", cluster="a", instance="b1", area="nonheap"}: 500
    jvm_memory_max_bytes{job="kafka", cluster="a", instance="b1", area="nonheap"}: -1
  fires: [{used: 910}]
  quiet: [{used: 890}]
KafkaJvmGcTimeHigh:
  labels: {cluster: a, instance: b1}
  from: 1m
  settles: 6m
  series:
    jvm_gc_collection_seconds_sum{job="kafka", cluster="a", instance="b1", gc="young"}: $young
    jvm_gc_collection_seconds_sum{job="kafka", cluster="a", instance="b1", gc="old"}: 0+1
  fires: [{young: 0+5.2}]
  quiet: [{young: 0+4.8}]
KafkaJvmDeadlock:
  labels: {cluster: a, instance: b1, job: kafka}
  series: {'jvm_threads_deadlocked{job="kafka", cluster="a", instance="b1"}': $count}
  fires: [{count: 2}]
  quiet: [{count: 0}]
