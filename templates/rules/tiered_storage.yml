---
# Whether brokers copy their segments to remote storage. Brokers without tiered storage have none of these series.
groups:
  - name: kafka_tiered_storage
    rules:
      # The lag alone is not enough: older versions of Kafka update it only after a copy that has succeeded.
      - alert: KafkaTieredCopyStalled
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: >-
          sum by (cluster, instance, node_id) (rate(kafka_server_brokertopicmetrics_remotecopyerrors_total[5m])) > 0
          or max by (cluster, instance, node_id) (kafka_server_brokertopicmetrics_remotecopylagsegments) > 0
          and sum by (cluster, instance, node_id) (rate(kafka_server_brokertopicmetrics_remotecopybytes_total[5m])) == 0
        for: 15m
        summary: "{{ $labels.instance }} cannot copy segments to remote storage"
        description: >-
          Copies from broker {{ $labels.node_id }} to remote storage keep failing, or segments are waiting and nothing is copied. The broker
          keeps these segments, so its disk is filling up.
