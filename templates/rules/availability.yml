---
# Which nodes are up, which controller is active, and which partitions are unavailable.
thresholds:
  heartbeat_late_seconds: {default: 6, unit: seconds, says: "age of a broker's last heartbeat; Kafka fences the broker after broker.session.timeout.ms (9 s)"}
  node_restarts: {default: 2, unit: restarts, says: starts of one Kafka process within 15 minutes}
groups:
  - name: kafka_availability
    rules:
      # kafka_exporter drops the series of a partition without a leader, so the missing partitions are the leaderless ones.
      - record: kafka:cluster:leaderless_partitions
        expr: >-
          sum by (cluster) (max by (cluster, topic) (kafka_topic_partitions)
          - (count by (cluster, topic) (max by (cluster, topic, partition) (kafka_topic_partition_leader))
          or max by (cluster, topic) (kafka_topic_partitions) * 0))

      - alert: KafkaNodeDown
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-overview
        expr: kafka:node:expected unless on (cluster, instance) (up{job="kafka"} == 1)
        for: 2m
        summary: "{{ $labels.instance }} of {{ $labels.cluster }} is down"
        description: >-
          The Kafka process on {{ $labels.instance }} ({{ $labels.role }}, id {{ $labels.node_id }}) has not answered for 2 minutes, or is not
          scraped at all. Nodes of the cluster that still answer:
          {{ with printf `sum(up{job="kafka",cluster="%s"})` $labels.cluster | query }}{{ . | first | value }}{{ else }}0{{ end }}.
      - alert: KafkaNoActiveController
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-kraft
        # Not while a controller follows an active one that only Prometheus cannot reach.
        expr: >-
          (sum by (cluster) (kafka_controller_kafkacontroller_activecontrollercount) or kafka:controllers:expected * 0) < 1
          unless on (cluster) (kafka:controllers:up < kafka:controllers:expected
          and on (cluster) kafka_server_raftmetrics_current_state{role=~"controller|combined", state="follower"})
        for: 1m
        summary: "{{ $labels.cluster }} has no active controller"
        description: >-
          {{ $labels.cluster }} has {{ $value }} active controllers. It cannot elect leaders, create topics or admit brokers.
      - alert: KafkaMultipleActiveControllers
        profile: full
        severity: critical
        since: "3.9"
        dashboard: kafka-kraft
        expr: sum by (cluster) (kafka_controller_kafkacontroller_activecontrollercount) > 1
        for: 1m
        summary: "{{ $labels.cluster }} has {{ $value }} active controllers"
        description: >-
          {{ $value }} controllers of {{ $labels.cluster }} report that they are active. Two clusters may share one name, or a controller is
          cut off.
      - alert: KafkaControllerQuorumAtRisk
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-kraft
        expr: kafka:controllers:up <= floor(kafka:controllers:expected / 2) + 1 and kafka:controllers:up < kafka:controllers:expected
        for: 5m
        summary: "{{ $labels.cluster }} cannot lose another controller"
        description: >-
          Only {{ $value }} controllers of {{ $labels.cluster }} are up. If one more fails, the cluster has no active controller and cannot elect
          leaders.
      - alert: KafkaOfflinePartitions
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-overview
        expr: >-
          (max by (cluster) (kafka_controller_kafkacontroller_offlinepartitionscount) or kafka:cluster:leaderless_partitions
          or max by (cluster) (kafka_partitions_unhealthy{state="offline"})) > 0
        for: 1m
        summary: "{{ $value }} partitions of {{ $labels.cluster }} are offline"
        description: >-
          {{ $value }} partitions of {{ $labels.cluster }} have no leader. Clients can neither write nor read them.
      - alert: KafkaFencedBrokers
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: max by (cluster) (kafka_controller_kafkacontroller_fencedbrokercount) > 0
        for: 5m
        summary: "{{ $value }} brokers of {{ $labels.cluster }} are fenced"
        description: >-
          {{ $value }} brokers of {{ $labels.cluster }} are registered but lead no partitions and serve no clients.
      - alert: KafkaBrokerNotRunning
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka_server_kafkaserver_brokerstate != 3
        for: 10m
        summary: "{{ $labels.instance }} has not reached the running state"
        description: >-
          {{ $labels.instance }} has not been in the running state for 10 minutes. Its state is {{ $value }} (1 is starting, 2 recovering its
          logs, 3 running, 6 shutting down).
      - alert: KafkaBrokerHeartbeatLate
        profile: full
        severity: warning
        since: "4.1"
        dashboard: kafka-kraft
        expr: max by (cluster, broker) (kafka_controller_kafkacontroller_timesincelastheartbeatreceivedms) / 1000 > [[ heartbeat_late_seconds ]]
        for: 1m
        summary: "Heartbeats of broker {{ $labels.broker }} of {{ $labels.cluster }} are late"
        description: >-
          The controller received the last heartbeat of broker {{ $labels.broker }} {{ $value | humanizeDuration }} ago and is about to
          fence it.
      - alert: KafkaBrokerHeartbeatTimeouts
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-kraft
        expr: max by (cluster) (increase(kafka_controller_kafkacontroller_timedoutbrokerheartbeatcount[10m])) > 0
        keep_firing_for: 5m
        summary: "Broker heartbeats are timing out in {{ $labels.cluster }}"
        description: >-
          {{ $value | humanize }} broker heartbeats timed out within 10 minutes in {{ $labels.cluster }}.
      - alert: KafkaNodeRestarted
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-overview
        expr: changes(process_start_time_seconds{job="kafka"}[15m]) > [[ node_restarts ]]
        keep_firing_for: 5m
        summary: "{{ $labels.instance }} keeps restarting"
        description: >-
          Kafka on {{ $labels.instance }} started {{ $value }} times within 15 minutes.
