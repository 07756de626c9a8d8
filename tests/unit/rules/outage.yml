---
# Numbers and alerts while a broker, the controllers or the exporter are away. Truth is known for every moment: 48 messages a second come into
# the six partitions of `orders`, and the lag of `reporting` is 150,000 at the beginning and grows by 24 a second. time() begins at 0.
#
# From 10:00 on, for 105 s, klag-exporter does as it did when a broker of a real cluster was killed: it sees two of six partitions, then none,
# and gives a lag of 0 for those that it does not see. A sum of what it gives is 50,000, then 0.
rule_files: [availability.yml, consumers.yml, inventory.yml, monitoring.yml, offsets.yml]
evaluation_interval: 15s
# Else promtool takes the groups in any order, and an alert may see the records of 15 seconds ago.
group_eval_order: [kafka_inventory, kafka_offsets, kafka_commits, kafka_availability, kafka_consumers, kafka_monitoring]

tests:
  - name: klag-exporter loses partitions while one broker of three is away
    interval: 15s
    input_series: &lost
      - {series: 'up{job="kafka_exporter", cluster="a", instance="m1"}', values: 1x100}
      - {series: 'kafka_lag_exporter_last_update_timestamp_seconds{cluster="a", instance="m1"}', values: 0+15x100}
      - {series: 'kafka_topic_metadata_partitions{cluster="a", instance="b2", topic="orders"}', values: 6x100}
      - {series: 'kafka_topic_metadata_partitions{cluster="a", instance="b2", topic="__consumer_offsets"}', values: 50x100}
      - series: 'kafka_partition_latest_offset{cluster="a", topic="orders", partition="0"}'
        values: &seen 100000+120x45 stale 105640+120x53
      - {series: 'kafka_partition_latest_offset{cluster="a", topic="orders", partition="1"}', values: *seen}
      - series: 'kafka_partition_latest_offset{cluster="a", topic="orders", partition="2"}'
        values: &unseen 100000+120x39 stale _x6 105640+120x53
      - {series: 'kafka_partition_latest_offset{cluster="a", topic="orders", partition="3"}', values: *unseen}
      - {series: 'kafka_partition_latest_offset{cluster="a", topic="orders", partition="4"}', values: *unseen}
      # Of the last one it sometimes gets the beginning alone, and gives that as its end too; or neither.
      - series: 'kafka_partition_latest_offset{cluster="a", topic="orders", partition="5"}'
        values: 100000+120x39 7x2 -1001x2 stale 105640+120x53
      - {series: 'kafka_partition_earliest_offset{cluster="a", topic="orders", partition="5"}', values: 7x42 -1001x2 stale 7x53}
      - series: 'kafka_consumergroup_group_offset{cluster="a", group="reporting", topic="orders", partition="0"}'
        values: &committed 75000+60x100
      - {series: 'kafka_consumergroup_group_offset{cluster="a", group="reporting", topic="orders", partition="1"}', values: *committed}
      - {series: 'kafka_consumergroup_group_offset{cluster="a", group="reporting", topic="orders", partition="2"}', values: *committed}
      - {series: 'kafka_consumergroup_group_offset{cluster="a", group="reporting", topic="orders", partition="3"}', values: *committed}
      - {series: 'kafka_consumergroup_group_offset{cluster="a", group="reporting", topic="orders", partition="4"}', values: *committed}
      - {series: 'kafka_consumergroup_group_offset{cluster="a", group="reporting", topic="orders", partition="5"}', values: *committed}
      - series: 'kafka_consumergroup_group_lag{cluster="a", group="reporting", topic="orders", partition="0"}'
        values: &right 25000+60x45 0 27820+60x53
      - {series: 'kafka_consumergroup_group_lag{cluster="a", group="reporting", topic="orders", partition="1"}', values: *right}
      - series: 'kafka_consumergroup_group_lag{cluster="a", group="reporting", topic="orders", partition="2"}'
        values: &zero 25000+60x39 0x6 27820+60x53
      - {series: 'kafka_consumergroup_group_lag{cluster="a", group="reporting", topic="orders", partition="3"}', values: *zero}
      - {series: 'kafka_consumergroup_group_lag{cluster="a", group="reporting", topic="orders", partition="4"}', values: *zero}
      - {series: 'kafka_consumergroup_group_lag{cluster="a", group="reporting", topic="orders", partition="5"}', values: *zero}
      # b1 is killed; the others take over what it led.
      - {series: 'up{job="kafka", cluster="a", instance="b1", role="broker"}', values: 1x39 0x60}
      - {series: 'up{job="kafka", cluster="a", instance="b2", role="broker"}', values: 1x100}
      - {series: 'up{job="kafka", cluster="a", instance="b3", role="broker"}', values: 1x100}
      - {series: 'kafka_controller_kafkacontroller_activebrokercount{cluster="a", instance="c1"}', values: 3x40 2x59}
      - series: 'kafka_server_brokertopicmetrics_messagesin_total{cluster="a", instance="b1", topic="orders"}'
        values: 0+240x39 stale
      - series: 'kafka_server_brokertopicmetrics_messagesin_total{cluster="a", instance="b2", topic="orders"}'
        values: &taken 0+240x39 9720+360x59
      - {series: 'kafka_server_brokertopicmetrics_messagesin_total{cluster="a", instance="b3", topic="orders"}', values: *taken}
    promql_expr_test: &right_through_it
      - expr: max_over_time(abs(kafka:group_topic:lag / (150000 + 24 * time()) - 1)[24m:15s]) < bool 0.001
        eval_time: 24m
        exp_samples: [{labels: '{cluster="a", consumergroup="reporting", topic="orders"}', value: 1}]
      # One gap of 105 s: seven of 97 samples.
      - expr: count_over_time(kafka:group_topic:lag[1d])
        eval_time: 24m
        exp_samples: [{labels: '{cluster="a", consumergroup="reporting", topic="orders"}', value: 90}]
      # From the time on when there are five minutes to look at. The gap is that of the lag: what b1 has counted is not complete.
      - expr: max_over_time(abs(kafka:topic:messages_in:rate5m / 48 - 1)[18m:15s]) < bool 0.03
        eval_time: 24m
        exp_samples: [{labels: '{cluster="a", topic="orders"}', value: 1}]
      - expr: count_over_time(kafka:topic:messages_in:rate5m[18m])
        eval_time: 24m
        exp_samples: [{labels: '{cluster="a", topic="orders"}', value: 65}]
      # Missing while partitions are not seen, and where five minutes begin in that gap.
      - expr: max_over_time(abs(kafka:group_topic:messages_consumed:rate5m / 24 - 1)[18m:15s]) < bool 0.001
        eval_time: 24m
        exp_samples: [{labels: '{cluster="a", consumergroup="reporting", topic="orders"}', value: 1}]
      - expr: count_over_time(kafka:group_topic:messages_consumed:rate5m[18m])
        eval_time: 24m
        exp_samples: [{labels: '{cluster="a", consumergroup="reporting", topic="orders"}', value: 58}]
      - expr: min_over_time(kafka:topic:partitions[1d]) == max_over_time(kafka:topic:partitions[1d])
        eval_time: 24m
        exp_samples: [{labels: '{cluster="a", topic="orders"}', value: 6}]
      - expr: kafka:cluster:partitions_unseen
        eval_time: 11m
        exp_samples: [{labels: 'kafka:cluster:partitions_unseen{cluster="a"}', value: 4}]
      - expr: kafka:cluster:partitions_unseen
        eval_time: 690s
        exp_samples: [{labels: 'kafka:cluster:partitions_unseen{cluster="a"}', value: 6}]
      - expr: kafka:cluster:partitions_unseen
        eval_time: 12m
        exp_samples: [{labels: 'kafka:cluster:partitions_unseen{cluster="a"}', value: 0}]
    alert_rule_test:
      # Begun before the gap, it fires when its time has come.
      - eval_time: 885s
        alertname: KafkaConsumerLagHigh
      - eval_time: 15m
        alertname: KafkaConsumerLagHigh
        exp_alerts:
          - exp_labels: {cluster: a, consumergroup: reporting, topic: orders, severity: warning}
            exp_annotations:
              summary: reporting has a high lag in orders
              description: Group reporting is 171.6k messages behind in orders.
              first_step: >-
                Look at: ansible-playbook -i inventory kraftops.kafka.doctor says whether the group is just behind, is stalled, or is
                slowed down by a quota.
              runbook_url: http://grafana:3000/d/kafka-runbooks?viewPanel=795968463
              dashboard: http://grafana:3000/d/kafka-consumers?var-cluster=a

  - name: danielqsj's exporter skips the partition of a broker that does not come back; alerts go on with what is seen
    interval: 15s
    input_series:
      - {series: 'up{job="kafka_exporter", cluster="a", instance="m1"}', values: 1x39 0 1x260}
      - {series: 'kafka_topic_partitions{cluster="a", topic="orders"}', values: 3x39 stale 3x260}
      - series: 'kafka_topic_partition_current_offset{cluster="a", topic="orders", partition="0"}'
        values: &leader 100000+240x39 stale 109840+240x260
      - {series: 'kafka_topic_partition_current_offset{cluster="a", topic="orders", partition="1"}', values: *leader}
      - series: 'kafka_topic_partition_current_offset{cluster="a", topic="orders", partition="2"}'
        values: 100000+240x39 stale
      - series: 'kafka_consumergroup_current_offset{cluster="a", consumergroup="reporting", topic="orders", partition="0"}'
        values: &stands 40000x39 stale 40000x260
      - {series: 'kafka_consumergroup_current_offset{cluster="a", consumergroup="reporting", topic="orders", partition="1"}', values: *stands}
      - series: 'kafka_consumergroup_current_offset{cluster="a", consumergroup="reporting", topic="orders", partition="2"}'
        values: 40000x39 stale
      - series: 'kafka_consumergroup_lag{cluster="a", consumergroup="reporting", topic="orders", partition="0"}'
        values: &grows 60000+240x39 stale 69840+240x260
      - {series: 'kafka_consumergroup_lag{cluster="a", consumergroup="reporting", topic="orders", partition="1"}', values: *grows}
      - series: 'kafka_consumergroup_lag{cluster="a", consumergroup="reporting", topic="orders", partition="2"}'
        values: 60000+240x39 stale
    promql_expr_test:
      - expr: kafka:topic:partitions
        eval_time: 65m
        exp_samples: [{labels: 'kafka:topic:partitions{cluster="a", topic="orders"}', value: 3}]
      # Nothing shows two thirds as the whole.
      - expr: '{__name__=~"kafka:(group_topic|topic):.*", __name__!~".*:seen|kafka:topic:partitions.*"}'
        eval_time: 65m
        exp_samples: []
      # Due 15 minutes after the beginning, in spite of the lost scrape and the lost partition.
      - expr: count by (alertname) (ALERTS{alertstate="firing", cluster="a", alertname=~"KafkaConsumer.*|KafkaExporter.*"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="KafkaConsumerLagHigh"}', value: 1}
          - {labels: '{alertname="KafkaExporterMissesPartitions"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing", cluster="a", alertname=~"KafkaConsumer.*|KafkaExporter.*"})
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="KafkaConsumerBehind15m"}', value: 1}
          - {labels: '{alertname="KafkaConsumerLagGrowing"}', value: 1}
          - {labels: '{alertname="KafkaConsumerStalled"}', value: 1}
          - {labels: '{alertname="KafkaConsumerLagHigh"}', value: 1}
          - {labels: '{alertname="KafkaExporterMissesPartitions"}', value: 1}
    alert_rule_test:
      - eval_time: 16m
        alertname: KafkaExporterMissesPartitions
        exp_alerts:
          - exp_labels: {cluster: a, severity: warning}
            exp_annotations:
              summary: The lag of 1 partitions of a is unknown
              description: >-
                The lag exporter does not see 1 partitions of a, so the lag of their topics is not shown. Most affected topics:
                orders.
              first_step: >-
                Look at: ansible-playbook -i inventory kraftops.kafka.doctor says whether a broker is down or partitions have no
                leader, and why.
              runbook_url: http://grafana:3000/d/kafka-runbooks?viewPanel=732945829
              dashboard: http://grafana:3000/d/kafka-consumers?var-cluster=a

  - name: the exporter and all controllers are away; brokers count what comes in, and what was known stays known
    interval: 15s
    input_series:
      - {series: 'up{job="kafka_exporter", cluster="a", instance="m1"}', values: 1x39 0x60}
      - {series: 'up{job="kafka", cluster="a", instance="b1", role="broker"}', values: 1x100}
      - {series: 'up{job="kafka", cluster="a", instance="b2", role="broker"}', values: 1x100}
      - {series: 'up{job="kafka", cluster="a", instance="b3", role="broker"}', values: 1x100}
      - {series: 'kafka_controller_kafkacontroller_activebrokercount{cluster="a", instance="c1"}', values: 3x39 stale}
      - {series: 'kafka_topic_metadata_partitions{cluster="a", instance="b1", topic="orders"}', values: 2x100}
      - {series: 'kafka_partitions_unhealthy{cluster="a", instance="b1", state="offline"}', values: 1x100}
      - {series: 'kafka_partition_latest_offset{cluster="a", topic="orders", partition="0"}', values: 0+360x39 stale}
      - {series: 'kafka_partition_latest_offset{cluster="a", topic="orders", partition="1"}', values: 0+360x39 stale}
      - {series: 'kafka_server_brokertopicmetrics_messagesin_total{cluster="a", instance="b1", topic="orders"}', values: 0+240x100}
      - {series: 'kafka_server_brokertopicmetrics_messagesin_total{cluster="a", instance="b2", topic="orders"}', values: 0+240x100}
      - {series: 'kafka_server_brokertopicmetrics_messagesin_total{cluster="a", instance="b3", topic="orders"}', values: 0+240x100}
      - {series: 'kafka_server_brokertopicmetrics_messagesin_total{cluster="a", instance="b3", topic="__consumer_offsets"}', values: 0+9x100}
    promql_expr_test:
      - expr: round(kafka:topic:messages_in:rate5m)
        eval_time: 24m
        exp_samples: [{labels: '{cluster="a", topic="orders"}', value: 48}]
      - expr: count_over_time(kafka:topic:messages_in:rate5m[18m])
        eval_time: 24m
        exp_samples: [{labels: '{cluster="a", topic="orders"}', value: 72}]
      - expr: kafka:cluster:partitions_unseen
        eval_time: 24m
        exp_samples: [{labels: 'kafka:cluster:partitions_unseen{cluster="a"}', value: 2}]
      - expr: count by (alertname) (ALERTS{alertstate="firing", cluster="a", alertname=~"KafkaOffline.*|KafkaExporter.*|KafkaNoActive.*"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="KafkaExporterDown"}', value: 1}
          - {labels: '{alertname="KafkaExporterMissesPartitions"}', value: 1}
          - {labels: '{alertname="KafkaNoActiveController"}', value: 1}
          - {labels: '{alertname="KafkaOfflinePartitions"}', value: 1}

  - name: a broker that serves is not scraped, so its counter is missing; no number is better than two thirds
    interval: 15s
    input_series:
      - {series: 'up{job="kafka", cluster="a", instance="b1", role="broker"}', values: 1x39 0x60}
      - {series: 'up{job="kafka", cluster="a", instance="b2", role="broker"}', values: 1x100}
      - {series: 'kafka_controller_kafkacontroller_activebrokercount{cluster="a", instance="c1"}', values: 2x100}
      - {series: 'kafka_topic_partitions{cluster="a", topic="orders"}', values: 1x100}
      - {series: 'kafka_server_brokertopicmetrics_messagesin_total{cluster="a", instance="b1", topic="orders"}', values: 0+240x39 stale}
      - {series: 'kafka_server_brokertopicmetrics_messagesin_total{cluster="a", instance="b2", topic="orders"}', values: 0+240x100}
    promql_expr_test:
      - expr: round(kafka:topic:messages_in:rate5m)
        eval_time: 9m
        exp_samples: [{labels: '{cluster="a", topic="orders"}', value: 32}]
      - expr: kafka:topic:messages_in:rate5m
        eval_time: 12m
        exp_samples: []

  - name: a topic is deleted, another one gets more partitions; nothing is missed
    interval: 15s
    input_series:
      - {series: 'up{job="kafka_exporter", cluster="a", instance="m1"}', values: 1x100}
      - {series: 'kafka_topic_metadata_partitions{cluster="a", instance="b1", topic="old"}', values: 1x43 stale}
      - {series: 'kafka_topic_metadata_partitions{cluster="a", instance="b1", topic="new"}', values: 1x43 2x60}
      - {series: 'kafka_partition_latest_offset{cluster="a", topic="old", partition="0"}', values: 5x39 stale}
      - {series: 'kafka_partition_latest_offset{cluster="a", topic="new", partition="0"}', values: 5x100}
      - {series: 'kafka_partition_latest_offset{cluster="a", topic="new", partition="1"}', values: _x40 5x60}
      - {series: 'up{job="kafka_exporter", cluster="b", instance="m1"}', values: 1x100}
      - {series: 'kafka_partition_latest_offset{cluster="b", topic="new", partition="0"}', values: 5x100}
      - {series: 'kafka_partition_latest_offset{cluster="b", topic="new", partition="1"}', values: _x40 5x60}
    promql_expr_test:
      - expr: max_over_time(kafka:cluster:partitions_unseen[9m])
        eval_time: 20m
        exp_samples:
          - {labels: '{cluster="a"}', value: 0}
          - {labels: '{cluster="b"}', value: 0}
      - expr: kafka:topic:partitions
        eval_time: 10m
        exp_samples:
          - {labels: 'kafka:topic:partitions{cluster="a", topic="old"}', value: 1}
          - {labels: 'kafka:topic:partitions{cluster="a", topic="new"}', value: 2}
          - {labels: 'kafka:topic:partitions{cluster="b", topic="new"}', value: 2}
      - expr: kafka:topic:partitions
        eval_time: 11m
        exp_samples:
          - {labels: 'kafka:topic:partitions{cluster="a", topic="new"}', value: 2}
          - {labels: 'kafka:topic:partitions{cluster="b", topic="new"}', value: 2}
