---
# ../test_rejected_writes.py has the other reasons, rare writers and rolling restarts.
KafkaTopicWritesRejected:
  labels:
    - {cluster: a, request: Produce, topic: orders}
    - {cluster: a, request: Produce, error: TOPIC_AUTHORIZATION_FAILED}
  from: 1m
  series:
    'kafka_server_brokertopicmetrics_bytesrejected_total{cluster="a", instance="b1", topic="orders"}': $count
    'kafka_network_requestmetrics_errors_total{cluster="a", instance="b1", request="Produce", error="MESSAGE_TOO_LARGE"}': $count
    'kafka_network_requestmetrics_errors_total{cluster="a", instance="b1", request="Produce", error="TOPIC_AUTHORIZATION_FAILED"}': $count
  fires: [{count: 1+1}]
  quiet: [{count: 8}]
