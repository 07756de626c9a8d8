---
# Metric names that Strimzi's dashboards query and that exist here only under another name or per broker. Their other metrics already have
# the names of the JMX rules and of danielqsj/kafka_exporter.
#
# Their request panels filter by topic. Two more series per topic made a scrape 20 % more expensive, so there is one for all topics together.
groups:
  - name: kafka_strimzi
    rules:
      - record: kafka_cluster_partition_atminisr
        expr: kafka_server_replicamanager_atminisrpartitioncount
      - record: kafka_cluster_partition_underminisr
        expr: kafka_server_replicamanager_underminisrpartitioncount
      - record: kafka_server_socket_server_metrics_connection_count
        expr: kafka_server_socketservermetrics_connection_count
      - record: kafka_server_brokertopicmetrics_totalproducerequests_total
        labels: {topic: all topics}
        expr: kafka_server_brokertopicmetrics_totalproducerequests_total{topic=""}
      - record: kafka_server_brokertopicmetrics_failedproducerequests_total
        labels: {topic: all topics}
        # A topic has its own series from its first failure on, which must not be counted twice.
        expr: >-
          kafka_server_brokertopicmetrics_failedproducerequests_total{topic=""}
          unless ignoring (topic) kafka_server_brokertopicmetrics_failedproducerequests_total{topic!~"|all topics"}
      - record: kafka_server_brokertopicmetrics_totalfetchrequests_total
        labels: {topic: all topics}
        expr: kafka_server_brokertopicmetrics_totalfetchrequests_total{topic=""}
      - record: kafka_server_brokertopicmetrics_failedfetchrequests_total
        labels: {topic: all topics}
        expr: kafka_server_brokertopicmetrics_failedfetchrequests_total{topic=""}
