---
# Both exporters, two of one kind, a group that is set back, partitions without a commit: one vocabulary, the right numbers.
rule_files: [offsets.yml]
evaluation_interval: 15s
group_eval_order: [kafka_offsets, kafka_commits]

tests:
  - name: danielqsj, 120 messages a minute in, 60 a minute consumed
    interval: 15s
    input_series:
      - {series: 'kafka_brokers{cluster="a"}', values: 3x80}
      - series: 'kafka_topic_partition_current_offset{job="kafka_exporter", cluster="a", topic="orders", partition="0"}'
        values: 1000+30x60
      - series: 'kafka_topic_partition_oldest_offset{job="kafka_exporter", cluster="a", topic="orders", partition="0"}'
        values: 10x60
      - series: 'kafka_topic_partition_current_offset{job="kafka_exporter", cluster="a", topic="orders", partition="1"}'
        values: 7x60
      - series: 'kafka_topic_partitions{job="kafka_exporter", cluster="a", topic="orders"}'
        values: 2x60
      - series: 'kafka_consumergroup_current_offset{job="kafka_exporter", cluster="a", consumergroup="billing", topic="orders", partition="0"}'
        values: 500+15x60
      - series: 'kafka_consumergroup_lag{job="kafka_exporter", cluster="a", consumergroup="billing", topic="orders", partition="0"}'
        values: 500+15x60
      - series: 'kafka_consumergroup_current_offset{job="kafka_exporter", cluster="a", consumergroup="billing", topic="orders", partition="1"}'
        values: -1x60
      - series: 'kafka_consumergroup_lag{job="kafka_exporter", cluster="a", consumergroup="billing", topic="orders", partition="1"}'
        values: -1x60
    promql_expr_test:
      - expr: kafka:topic:messages_in:rate5m * 60
        eval_time: 15m
        exp_samples: [{labels: '{cluster="a", topic="orders"}', value: 120}]
      - expr: kafka:group_topic:messages_consumed:rate5m * 60
        eval_time: 15m
        exp_samples: [{labels: '{cluster="a", consumergroup="billing", topic="orders"}', value: 60}]
      - expr: kafka:group_topic:lag
        eval_time: 15m
        exp_samples:
          - {labels: 'kafka:group_topic:lag{cluster="a", consumergroup="billing", topic="orders"}', value: 1400}
      - expr: kafka:group_topic:lag_partition_max
        eval_time: 15m
        exp_samples:
          - {labels: 'kafka:group_topic:lag_partition_max{cluster="a", consumergroup="billing", topic="orders"}', value: 1400}
      - expr: kafka:topic:partitions
        eval_time: 15m
        exp_samples: [{labels: 'kafka:topic:partitions{cluster="a", topic="orders"}', value: 2}]
      - expr: kafka:topic_partition:oldest
        eval_time: 15m
        exp_samples: [{labels: 'kafka:topic_partition:oldest{cluster="a", topic="orders", partition="0"}', value: 10}]

  - name: a topic that is deleted and created again receives messages at once; the brokers' counters know
    interval: 15s
    input_series:
      - {series: 'kafka_brokers{cluster="a"}', values: 3x80}
      - series: 'kafka_topic_partition_current_offset{job="kafka_exporter", cluster="a", topic="orders", partition="0"}'
        values: 1000000+30x39 0+30x40
      - series: 'kafka_topic_partitions{job="kafka_exporter", cluster="a", topic="orders"}'
        values: 1x80
      - series: 'kafka_server_brokertopicmetrics_messagesin_total{job="kafka", cluster="a", instance="b1", topic="orders"}'
        values: 0+30x80
    promql_expr_test:
      - expr: round(kafka:topic:messages_in:rate5m * 60)
        eval_time: 13m
        exp_samples: [{labels: '{cluster="a", topic="orders"}', value: 120}]
      - expr: round(kafka:topic:messages_in:rate5m * 60)
        eval_time: 18m
        exp_samples: [{labels: '{cluster="a", topic="orders"}', value: 120}]

  - name: klag-exporter, the same load, whose partition changes hands
    interval: 15s
    input_series:
      - series: 'kafka_partition_latest_offset{job="kafka_exporter", cluster="a", cluster_name="a", topic="orders", partition="0"}'
        values: 1000+30x60
      - series: 'kafka_partition_latest_offset{job="kafka_exporter", cluster="a", cluster_name="a", topic="orders", partition="1"}'
        values: 7x60
      - series: 'kafka_partition_earliest_offset{job="kafka_exporter", cluster="a", cluster_name="a", topic="orders", partition="0"}'
        values: 10x60
      - series: 'kafka_consumergroup_group_offset{job="kafka_exporter", cluster="a", group="billing", topic="orders", partition="0", client_id="c1"}'
        values: 500+15x50 _x20
      - series: 'kafka_consumergroup_group_offset{job="kafka_exporter", cluster="a", group="billing", topic="orders", partition="0", client_id="c2"}'
        values: _x51 1265+15x20
      - series: 'kafka_consumergroup_group_lag{job="kafka_exporter", cluster="a", group="billing", topic="orders", partition="0", client_id="c1"}'
        values: 500+15x60
    promql_expr_test:
      - expr: kafka:topic:messages_in:rate5m * 60
        eval_time: 14m
        exp_samples: [{labels: '{cluster="a", topic="orders"}', value: 120}]
      - expr: kafka:group_topic:messages_consumed:rate5m * 60
        eval_time: 14m
        exp_samples: [{labels: '{cluster="a", consumergroup="billing", topic="orders"}', value: 60}]
      - expr: kafka:group_topic:lag
        eval_time: 15m
        exp_samples:
          - {labels: 'kafka:group_topic:lag{cluster="a", consumergroup="billing", topic="orders"}', value: 1400}
      - expr: kafka:topic:partitions
        eval_time: 15m
        exp_samples: [{labels: 'kafka:topic:partitions{cluster="a", topic="orders"}', value: 2}]

  - name: two exporters of one cluster count once; a group that is set back consumes nothing; clusters stay apart
    interval: 15s
    input_series:
      - {series: 'kafka_brokers{cluster="a"}', values: 3x80}
      - {series: 'kafka_brokers{cluster="b"}', values: 3x80}
      - series: 'kafka_topic_partition_current_offset{instance="m1", cluster="a", topic="t", partition="0"}'
        values: 0+15x60
      - series: 'kafka_topic_partition_current_offset{instance="m2", cluster="a", topic="t", partition="0"}'
        values: 0+15x60
      - series: 'kafka_topic_partition_current_offset{instance="m1", cluster="b", topic="t", partition="0"}'
        values: 0+30x60
      - series: 'kafka_consumergroup_current_offset{instance="m1", cluster="a", consumergroup="g", topic="t", partition="0"}'
        values: 10000000x50 9000000x10
      - series: 'kafka_consumergroup_lag{instance="m1", cluster="a", consumergroup="g", topic="t", partition="0"}'
        values: 0x50 1000000x10
    promql_expr_test:
      - expr: kafka:topic:messages_in:rate5m * 60
        eval_time: 14m
        exp_samples:
          - {labels: '{cluster="a", topic="t"}', value: 60}
          - {labels: '{cluster="b", topic="t"}', value: 120}
      - expr: kafka:group_topic:messages_consumed:rate5m
        eval_time: 14m
        exp_samples:
          - labels: 'kafka:group_topic:messages_consumed:rate5m{cluster="a", consumergroup="g", topic="t"}'
            value: 0

  - name: a share group without lag is not behind, wherever its start offset is
    interval: 15s
    input_series:
      - {series: 'kafka_topic_partition_current_offset{cluster="a", topic="t", partition="0"}', values: 30x40}
      - {series: 'kafka_sharegroup_start_offset{cluster="a", consumergroup="queue", topic="t", partition="0"}', values: 0x40}
      - {series: 'kafka_sharegroup_lag{cluster="a", consumergroup="queue", topic="t", partition="0"}', values: 30x30 0x9}
    promql_expr_test:
      - {expr: "sum(kafka:group_topic:lag_seconds_at_least)", eval_time: 7m, exp_samples: [{labels: "{}", value: 300}]}
      - {expr: "sum(kafka:group_topic:lag_seconds_at_least)", eval_time: 9m, exp_samples: [{labels: "{}", value: 0}]}

  - name: the head of a partition that klag-exporter sees for the first time is not traffic
    interval: 15s
    input_series:
      - {series: 'kafka_partition_latest_offset{cluster="a", topic="t", partition="0"}', values: 1000+15x80}
      - {series: 'kafka_partition_latest_offset{cluster="a", topic="t", partition="1"}', values: _x30 9000000+15x50}
    promql_expr_test:
      - {expr: "sum(max_over_time(kafka:topic:messages_in:rate5m[20m]))", eval_time: 19m, exp_samples: [{labels: "{}", value: 2}]}
