---
# Writes that brokers reject, and that no retry gets through. Kafka counts them by error without the topic, and some of them by topic without
# the error. The label `kind` pairs the two. Errors that come with moving leaders or missing replicas are left out.
groups:
  - name: kafka_producers
    rules:
      - record: kafka:broker:rejections_total
        labels: {kind: size, request: Produce}
        expr: >-
          kafka_network_requestmetrics_errors_total{request="Produce", error="MESSAGE_TOO_LARGE"}
          or kafka_server_brokertopicmetrics_bytesrejected_total{topic!=""}
      # "all topics" comes from strimzi.yml.
      - record: kafka:broker:rejections_total
        labels: {kind: content, request: Produce}
        expr: >-
          kafka_network_requestmetrics_errors_total{request="Produce", error=~"INVALID_(RECORD|TIMESTAMP)"}
          or kafka_server_brokertopicmetrics_failedproducerequests_total{topic!~"|all topics"}
      - record: kafka:broker:rejections_total
        labels: {kind: transaction}
        expr: >-
          kafka_network_requestmetrics_errors_total{request="Produce",
          error=~"PRODUCER_FENCED|INVALID_(PRODUCER_EPOCH|PRODUCER_ID_MAPPING|TXN_STATE)|TRANSACTION_ABORTABLE"}
      - record: kafka:broker:rejections_total
        labels: {kind: other}
        expr: >-
          kafka_network_requestmetrics_errors_total{request="Produce",
          error=~"RECORD_LIST_TOO_LARGE|CORRUPT_MESSAGE|INVALID_(REQUEST|REQUIRED_ACKS|TOPIC_EXCEPTION)|UNSUPPORTED_.+|UNKNOWN_SERVER_ERROR"}
          or kafka_network_requestmetrics_errors_total{request=~"Produce|Metadata|InitProducerId|AddPartitionsToTxn|FindCoordinator",
          error=~".+_AUTHORIZATION_FAILED"}
      # Kafka creates a counter at the first rejection, which increase() misses. Six minutes cover a job that writes every five.
      # Healthy transactions also fail while leaders move.
      - record: kafka:broker:rejecting
        expr: >-
          group by (cluster, instance, kind, request, error, topic) (
          increase(kafka:broker:rejections_total[6m]) > 0
          or (kafka:broker:rejections_total > 0 unless kafka:broker:rejections_total offset 6m)
          and on (cluster, instance) up{job="kafka"} offset 6m == 1)
          unless on (cluster, kind) (
          kafka:broker:rejections_total{kind="transaction"} and on (cluster) changes(kafka_server_replicamanager_leadercount[6m]) > 0)

      - alert: KafkaTopicWritesRejected
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        # A topic's counter also rises during a rolling restart, so it counts only beside a matching error.
        expr: >-
          count by (cluster, request, topic, error) (group without (kind) (
          (kafka:broker:rejecting{topic!=""} and on (cluster, instance, kind) kafka:broker:rejecting{topic=""})
          or on (cluster, instance, kind) kafka:broker:rejecting{topic=""}))
        # More than two windows, so that one or two bad messages are not enough.
        for: 15m
        summary: "{{ $labels.cluster }} keeps rejecting writes: {{ or $labels.topic $labels.error }}"
        description: >-
          {{ $value }} of the brokers of {{ $labels.cluster }} rejected
          {{ with $labels.topic }}messages for the topic {{ . }} as too large or invalid
          {{- else }}{{ $labels.request }} requests with {{ $labels.error }}{{ end }}. This keeps happening, and retries do not help.
