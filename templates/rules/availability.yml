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

      # A slow node and a frozen one look the same to a scrape, so only a witness can tell them apart. Each witness gives the time at
      # which the node was at work.
      #
      # The active controller has fenced no broker. It needs 9 s to notice a silent one, and a few more after an election.
      - record: kafka:node:seen_by_controller:timestamp
        expr: >-
          kafka:node:expected{role!="controller"} * on (cluster) group_left () max by (cluster) (
          timestamp(kafka_controller_kafkacontroller_activecontrollercount) - [[ seconds 15s ]]
          and kafka_controller_kafkacontroller_activecontrollercount == 1 and kafka_controller_kafkacontroller_fencedbrokercount == 0
          and kafka_controller_kafkacontroller_activebrokercount >= on (cluster) group_left () kafka:brokers:expected)
      # The broker has answered the lag exporter. To be listed in the metadata is not enough: without a quorum, no broker is fenced.
      - record: kafka:node:seen_by_exporter:timestamp
        expr: >-
          (kafka:node:expected and on (cluster, node_id) (label_replace(kafka_lag_exporter_broker_up == 1, "node_id", "$1", "id", "(.*)")
          or count_values by (cluster) ("node_id", kafka_topic_partition_leader and kafka_topic_partition_current_offset)))
          * on (cluster) group_left () min by (cluster) (kafka_lag_exporter_last_update_timestamp_seconds or timestamp(kafka_brokers))
      # The node follows the quorum's leader. The time is converted from the clock of the probe's host to that of Prometheus.
      - record: kafka:node:seen_by_probe:timestamp
        expr: >-
          kafka:node:expected * on (cluster, node_id) group_left () max by (cluster, node_id) (label_replace(
          kafka_cluster_member_seen_timestamp_seconds + on (cluster, instance) group_left ()
          min by (cluster, instance) (timestamp(node_time_seconds) - node_time_seconds), "node_id", "$1", "member_id", "(.*)"))
      - record: kafka:node:scraped:timestamp
        expr: max by (cluster, instance) (timestamp(up{job="kafka"}) and up{job="kafka"} == 1)
      # A witness counts only if it is recent, and later than the end of the first failed scrape. What it saw before a node froze
      # therefore delays no alert.
      - record: kafka:node:unseen_since:timestamp
        expr: >-
          kafka:node:expected * on (cluster, instance) group_left ()
          (last_over_time(kafka:node:scraped:timestamp[5m]) + [[ scrape_interval ]] + [[ scrape_timeout ]]) > time() - [[ seconds 2m ]]
          or kafka:node:expected * (time() - [[ seconds 2m ]])
      # No witness helps a host that Prometheus cannot reach, or a broker that has left the lag exporter's list of active brokers.
      - record: kafka:node:witnessed
        expr: >-
          kafka:node:expected and (kafka:node:seen_by_controller:timestamp > kafka:node:unseen_since:timestamp
          or kafka:node:seen_by_exporter:timestamp > kafka:node:unseen_since:timestamp
          or kafka:node:seen_by_probe:timestamp > kafka:node:unseen_since:timestamp)
          unless on (cluster, instance) up{job="node"} == 0
          unless (kafka:node:expected{role!="controller"} and on (cluster) kafka_broker_info
          unless on (cluster, node_id) label_replace(kafka_broker_info, "node_id", "$1", "id", "(.*)"))
      # Nodes that run, although their scrapes exceed a limit. One that sends too many samples has answered, and needs no witness.
      - record: kafka:node:over_limit
        expr: >-
          kafka:node:expected and on (cluster, instance) (up{job="kafka"} == 0
          and (scrape_samples_post_metric_relabeling{job="kafka"} > [[ sample_limit ]]
          or scrape_duration_seconds{job="kafka"} > 0.95 * [[ scrape_timeout ]] and on (cluster, instance) kafka:node:witnessed))
      - record: kafka:controllers:running
        expr: >-
          count by (cluster) (up{job="kafka", role=~"controller|combined"} == 1 or kafka:node:over_limit{role!="broker"})
          or kafka:controllers:expected * 0

      - alert: KafkaNodeDown
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-overview
        # systemd restarts Kafka without a limit, and the exporter answers during each attempt, which may last more than a minute.
        expr: >-
          kafka:node:expected unless on (cluster, instance) ((up{job="kafka"} == 1 or kafka:node:over_limit)
          unless on (cluster, instance) (changes(process_start_time_seconds{job="kafka"}[10m]) > 3
          and time() - process_start_time_seconds{job="kafka"} < [[ seconds 2m ]]))
        for: 2m
        summary: "{{ $labels.instance }} of {{ $labels.cluster }} is down"
        description: >-
          The Kafka process on {{ $labels.instance }} ({{ $labels.role }}, id {{ $labels.node_id }}) has not answered for 2 minutes, keeps
          restarting, or is not scraped at all. Nodes of the cluster that still answer:
          {{ with printf `sum(up{job="kafka",cluster="%s"})` $labels.cluster | query }}{{ . | first | value }}{{ else }}0{{ end }}.
      - alert: KafkaNodeMetricsMissing
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-monitoring
        # The window bridges a gap between two witnesses, until KafkaNodeDown takes over.
        expr: max_over_time(kafka:node:over_limit[2m]) unless on (cluster, instance) up{job="kafka"} == 1
        for: 1m
        keep_firing_for: 5m
        summary: "{{ $labels.instance }} of {{ $labels.cluster }} is running, but its metrics are missing"
        description: >-
          Scrapes of Kafka on {{ $labels.instance }} (id {{ $labels.node_id }}) time out or have too many samples, so most alerts about this
          node cannot fire. If they time out, raise prometheus_scrape_timeout and prometheus_scrape_interval; otherwise, raise
          prometheus_sample_limit. For brokers with thousands of partitions, set jmx_exporter_profile: large.
      - alert: KafkaNoActiveController
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-kraft
        # Not while a controller follows an active one that only Prometheus cannot reach. Nor while no controller can be scraped, but a
        # majority runs and the probe, where there is one, has recently found a leader.
        expr: >-
          (sum by (cluster) (kafka_controller_kafkacontroller_activecontrollercount) or kafka:controllers:expected * 0) < 1
          unless on (cluster) (kafka:controllers:up < kafka:controllers:expected
          and on (cluster) kafka_server_raftmetrics_current_state{role=~"controller|combined", state="follower"})
          unless on (cluster) (kafka:controllers:running > kafka:controllers:expected / 2
          and on (cluster) (kafka:cluster:external or time() - kafka:node:seen_by_probe:timestamp < [[ seconds 3m ]])
          unless on (cluster) up{job="kafka", role=~"controller|combined"} == 1)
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
        expr: kafka:controllers:running <= floor(kafka:controllers:expected / 2) + 1 and kafka:controllers:running < kafka:controllers:expected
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
