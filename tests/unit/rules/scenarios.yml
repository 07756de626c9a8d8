---
# What has fooled other rule sets: everything is gone, several nodes or exporters say the same, groups are set back, groups of the new
# protocol. Looked at are all alerts that fire, not only the expected ones. Cluster a has 3 + 3 nodes, cluster b one of both roles.
rule_files:
  - availability.yml
  - balance.yml
  - consumers.yml
  - hosts.yml
  - invariants.yml
  - inventory.yml
  - kraft.yml
  - log_levels.yml
  - monitoring.yml
  - offsets.yml
  - replication.yml
  - resources.yml
evaluation_interval: 15s

tests:
  - name: all targets vanish, their files too
    interval: 15s
    input_series:
      - {series: 'prometheus_config_last_reload_successful{job="prometheus", instance="m1"}', values: 1x80}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="KafkaNodeDown", cluster="a"}', value: 6}
          - {labels: '{alertname="KafkaNodeDown", cluster="b"}', value: 1}
          - {labels: '{alertname="KafkaNodeExporterDown", cluster="a"}', value: 6}
          - {labels: '{alertname="KafkaNodeExporterDown", cluster="b"}', value: 1}
          - {labels: '{alertname="KafkaNoActiveController", cluster="a"}', value: 1}
          - {labels: '{alertname="KafkaNoActiveController", cluster="b"}', value: 1}
          - {labels: '{alertname="KafkaControllerQuorumAtRisk", cluster="a"}', value: 1}
          - {labels: '{alertname="KafkaControllerQuorumAtRisk", cluster="b"}', value: 1}
          - {labels: '{alertname="KafkaExporterDown", cluster="a"}', value: 1}
          - {labels: '{alertname="KafkaExporterDown", cluster="b"}', value: 1}
          - {labels: '{alertname="KafkaProbeStale", cluster="a"}', value: 1}
          - {labels: '{alertname="KafkaProbeStale", cluster="b"}', value: 1}
          - {labels: '{alertname="Watchdog"}', value: 1}

  - name: all is well, three controllers and two exporters report; nothing fires but the watchdog
    interval: 15s
    input_series:
      - {series: 'kafka_brokers{cluster="a"}', values: 3x80}
      - {series: 'up{job="kafka", cluster="a", instance="c1", role="controller"}', values: 1x80}
      - {series: 'up{job="kafka", cluster="a", instance="c2", role="controller"}', values: 1x80}
      - {series: 'up{job="kafka", cluster="a", instance="c3", role="controller"}', values: 1x80}
      - {series: 'up{job="kafka", cluster="a", instance="b1", role="broker"}', values: 1x80}
      - {series: 'up{job="kafka", cluster="a", instance="b2", role="broker"}', values: 1x80}
      - {series: 'up{job="kafka", cluster="a", instance="b3", role="broker"}', values: 1x80}
      - {series: 'up{job="kafka", cluster="b", instance="n1", role="combined"}', values: 1x80}
      - {series: 'up{job="node", cluster="a", instance="c1", role="controller"}', values: 1x80}
      - {series: 'up{job="node", cluster="a", instance="c2", role="controller"}', values: 1x80}
      - {series: 'up{job="node", cluster="a", instance="c3", role="controller"}', values: 1x80}
      - {series: 'up{job="node", cluster="a", instance="b1", role="broker"}', values: 1x80}
      - {series: 'up{job="node", cluster="a", instance="b2", role="broker"}', values: 1x80}
      - {series: 'up{job="node", cluster="a", instance="b3", role="broker"}', values: 1x80}
      - {series: 'up{job="node", cluster="b", instance="n1", role="combined"}', values: 1x80}
      - {series: 'up{job="kafka_exporter", cluster="a", instance="m1"}', values: 1x80}
      - {series: 'up{job="kafka_exporter", cluster="a", instance="m2"}', values: 1x80}
      - {series: 'up{job="kafka_exporter", cluster="b", instance="m1"}', values: 1x80}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{cluster="a", instance="c1"}', values: 0x80}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{cluster="a", instance="c2"}', values: 1x80}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{cluster="a", instance="c3"}', values: 0x80}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{cluster="b", instance="n1"}', values: 1x80}
      - {series: 'kafka_controller_kafkacontroller_offlinepartitionscount{cluster="a", instance="c1"}', values: 0x20 5x60}
      - {series: 'kafka_controller_kafkacontroller_offlinepartitionscount{cluster="a", instance="c2"}', values: 0x20 5x60}
      - {series: 'kafka_controller_kafkacontroller_offlinepartitionscount{cluster="a", instance="c3"}', values: 0x20 5x60}
      - {series: 'kafka_controller_kafkacontroller_fencedbrokercount{cluster="a", instance="c1"}', values: 0x20 2x60}
      - {series: 'kafka_controller_kafkacontroller_fencedbrokercount{cluster="a", instance="c2"}', values: 0x20 2x60}
      - {series: 'kafka_controller_kafkacontroller_globaltopiccount{cluster="a", instance="c1"}', values: 9x80}
      - {series: 'kafka_probe_last_success_timestamp_seconds{job="node", cluster="a", instance="b1", probe="cluster"}', values: 0+15x80}
      - {series: 'kafka_probe_last_success_timestamp_seconds{job="node", cluster="b", instance="n1", probe="cluster"}', values: 0+15x80}
      - {series: 'node_textfile_mtime_seconds{cluster="a", instance="c1", file="/textfile/kafka_logs.prom"}', values: 0+15x80}
      - {series: 'node_textfile_mtime_seconds{cluster="a", instance="c2", file="/textfile/kafka_logs.prom"}', values: 0+15x80}
      - {series: 'node_textfile_mtime_seconds{cluster="a", instance="c3", file="/textfile/kafka_logs.prom"}', values: 0+15x80}
      - {series: 'node_textfile_mtime_seconds{cluster="a", instance="b1", file="/textfile/kafka_logs.prom"}', values: 0+15x80}
      - {series: 'node_textfile_mtime_seconds{cluster="a", instance="b2", file="/textfile/kafka_logs.prom"}', values: 0+15x80}
      - {series: 'node_textfile_mtime_seconds{cluster="a", instance="b3", file="/textfile/kafka_logs.prom"}', values: 0+15x80}
      - {series: 'node_textfile_mtime_seconds{cluster="b", instance="n1", file="/textfile/kafka_logs.prom"}', values: 0+15x80}
      - {series: 'kafka_topic_partition_current_offset{cluster="a", instance="m1", topic="t", partition="0"}', values: 10000000+25x80}
      - {series: 'kafka_topic_partition_current_offset{cluster="a", instance="m2", topic="t", partition="0"}', values: 10000000+25x80}
      - {series: 'kafka_topic_partition_oldest_offset{cluster="a", instance="m1", topic="t", partition="0"}', values: 5x80}
      - {series: 'kafka_topic_partitions{cluster="a", instance="m1", topic="t"}', values: 1x80}
      - {series: 'kafka_topic_partitions{cluster="a", instance="m2", topic="t"}', values: 1x80}
      - {series: 'kafka_topic_partition_leader{cluster="a", instance="m1", topic="t", partition="0"}', values: 11x80}
      # A group of the new protocol: it reads, and the exporters see neither state nor members.
      - {series: 'kafka_consumergroup_members{cluster="a", instance="m1", consumergroup="new"}', values: 0x80}
      - {series: 'kafka_consumergroup_members{cluster="a", instance="m2", consumergroup="new"}', values: 0x80}
      - {series: 'kafka_consumergroup_current_offset{cluster="a", instance="m1", consumergroup="new", topic="t", partition="0"}', values: 9999900+25x80}
      - {series: 'kafka_consumergroup_current_offset{cluster="a", instance="m2", consumergroup="new", topic="t", partition="0"}', values: 9999900+25x80}
      - {series: 'kafka_consumergroup_lag{cluster="a", instance="m1", consumergroup="new", topic="t", partition="0"}', values: 100x80}
      - {series: 'kafka_consumergroup_lag{cluster="a", instance="m2", consumergroup="new", topic="t", partition="0"}', values: 100x80}
      # A group that is set back by a million, and goes on from there.
      - series: 'kafka_consumergroup_current_offset{cluster="a", instance="m1", consumergroup="back", topic="t", partition="0"}'
        values: 10000000+25x15 9000400+25x65
      - series: 'kafka_consumergroup_lag{cluster="a", instance="m1", consumergroup="back", topic="t", partition="0"}'
        values: 0x15 1000000x65
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{labels: 'ALERTS{alertname="Watchdog", alertstate="firing", severity="none"}', value: 1}]
      # Two exporters change no number, and no group reads faster than it does because it was set back: 25 messages in 15 s are 100 a minute.
      - expr: kafka:topic:messages_in:rate5m{cluster="a"} * 60
        eval_time: 19m
        exp_samples: [{labels: '{cluster="a", topic="t"}', value: 100}]
      - expr: kafka:group_topic:lag{consumergroup="new"}
        eval_time: 19m
        exp_samples: [{labels: 'kafka:group_topic:lag{cluster="a", consumergroup="new", topic="t"}', value: 100}]
      - expr: max_over_time(kafka:group_topic:messages_consumed:rate5m[19m]) * 60 < 101
        eval_time: 19m
        exp_samples:
          - {labels: '{cluster="a", consumergroup="new", topic="t"}', value: 100}
          - {labels: '{cluster="a", consumergroup="back", topic="t"}', value: 100}
      # Set back, it is behind; that three controllers report five offline partitions does not make fifteen.
      - expr: ALERTS{alertstate="firing"}
        eval_time: 12m
        exp_samples:
          - {labels: 'ALERTS{alertname="Watchdog", alertstate="firing", severity="none"}', value: 1}
          - {labels: 'ALERTS{alertname="KafkaOfflinePartitions", alertstate="firing", severity="critical", cluster="a"}', value: 1}
          - {labels: 'ALERTS{alertname="KafkaFencedBrokers", alertstate="firing", severity="warning", cluster="a"}', value: 1}
    alert_rule_test:
      - eval_time: 12m
        alertname: KafkaOfflinePartitions
        exp_alerts:
          - exp_labels: {cluster: a, severity: critical}
            exp_annotations:
              summary: 5 partitions of a are offline
              description: 5 partitions of a have no leader. Clients can neither write nor read them.
              first_step: >-
                Look at: ansible-playbook -i inventory kraftops.kafka.doctor says which brokers are down and why, and whether
                starting one of them would lose messages.
              runbook_url: http://grafana:3000/d/kafka-runbooks?viewPanel=842314729
              dashboard: http://grafana:3000/d/kafka-overview?var-cluster=a
