---
Watchdog:
  labels: {}
KafkaExporterDown:
  labels: {cluster: a}
  series:
    up{job="kafka_exporter", cluster="a", instance="m1"}: $first
    up{job="kafka_exporter", cluster="a", instance="m2"}: $second
    up{job="kafka_exporter", cluster="b", instance="m1"}: 1
  fires: [{first: 0, second: 0}, {first: null, second: null}]
  quiet: [{first: 0, second: 1}]
KafkaExporterBlind:
  labels: {cluster: a}
  series:
    kafka_controller_kafkacontroller_globaltopiccount{cluster="a", instance="c1"}: $topics
    up{job="kafka_exporter", cluster="a", instance="m1"}: 1
    kafka_topic_partition_current_offset{cluster="a", topic="t", partition="0"}: $offset
    kafka_topic_partition_current_offset{cluster="b", topic="t", partition="0"}: 5
    kafka:canary:expected{cluster="a"}: $canary
  fires: [{topics: 4, offset: null, canary: null}, {topics: 5, offset: null, canary: 1}]
  quiet: [{topics: 4, offset: 0, canary: null}, {topics: 3, offset: null, canary: null}, {topics: 4, offset: null, canary: 1}]
KafkaExporterMissesPartitions:
  labels: {cluster: a}
  series:
    kafka_topic_partitions{cluster="a", topic="t"}: 2
    kafka_topic_partition_current_offset{cluster="a", topic="t", partition="0"}: 5
    kafka_topic_partition_current_offset{cluster="a", topic="t", partition="1"}: $second
  fires: [{second: null}]
  quiet: [{second: 5}]
KafkaExporterStale:
  labels: {cluster: a}
  from: 190s
  settles: 195s
  interval: 15s
  series:
    kafka_lag_exporter_up{cluster="a", instance="m1"}: $up
    kafka_lag_exporter_last_update_timestamp_seconds{cluster="a", instance="m1"}: $updated
  # It goes on saying when that was, or does not.
  fires: [{up: 0, updated: 0}, {up: 0, updated: 0x3 stale}]
  # 175 seconds ago; the other exporter took its place.
  quiet: [{up: 1, updated: -175+15x60}, {up: null, updated: 0x3 stale}]
KafkaExporterLostGroups:
  labels: {cluster: a}
  # What was there within five minutes still counts.
  from: 74m
  settles: 76m
  series:
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g1", topic="t", partition="0"}: 1
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g2", topic="t", partition="0"}: 1x70 stale
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g3", topic="t", partition="0"}: 1x70 stale
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g4", topic="t", partition="0"}: 1x70 stale
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g5", topic="t", partition="0"}: $fifth
  fires: [{fifth: 1x70 stale}]
  quiet: [{fifth: 1}]
KafkaExporterMissesBrokers:
  labels: {cluster: a}
  series:
    kafka_brokers{cluster="a", instance="m1"}: $seen
    up{job="kafka", role="broker", cluster="a", instance="b1"}: 1
    up{job="kafka", role="broker", cluster="a", instance="b2"}: 1
    up{job="kafka", role="broker", cluster="a", instance="b3"}: 0
  fires: [{seen: 1}]
  quiet: [{seen: 2}]
KafkaNodeExporterDown:
  labels: {cluster: a, instance: b1, role: broker, node_id: "11"}
  series:
    up{job="node", cluster="a", instance="c1"}: 1
    up{job="node", cluster="a", instance="c2"}: 1
    up{job="node", cluster="a", instance="c3"}: 1
    up{job="node", cluster="a", instance="b1"}: $b1
    up{job="node", cluster="a", instance="b2"}: 1
    up{job="node", cluster="a", instance="b3"}: 1
    up{job="node", cluster="b", instance="n1"}: 1
  fires: [{b1: 0}, {b1: null}]
  quiet: [{b1: 1}]
KafkaJmxScrapeError:
  labels: {cluster: a, instance: b1}
  series: {'jmx_scrape_error{cluster="a", instance="b1"}': $error}
  fires: [{error: 1}]
  quiet: [{error: 0}]
KafkaJmxRulesRejected:
  labels: {cluster: a, instance: b1}
  from: 5m
  series: {'jmx_config_reload_failure_total{cluster="a", instance="b1"}': $count}
  fires: [{count: 0x4 1x20}]
  quiet: [{count: 1}]
KafkaScrapeNearLimit:
  labels: {cluster: a, instance: b1, job: kafka, limit: timeout}
  series:
    scrape_duration_seconds{cluster="a", instance="b1", job="kafka"}: $time
    up{cluster="a", instance="b1", job="kafka"}: $up
    # Other targets of an existing Prometheus.
    scrape_duration_seconds{cluster="other", instance="m1", job="kafka_exporter"}: 60
    scrape_samples_post_metric_relabeling{cluster="a", instance="m1", job="other"}: 300000
  fires: [{time: 8.1, up: 1}, {time: 10, up: 1 0x2 1 0x2 1 0x2 1 0x2}]
  # The last two: single slow scrapes, and a host that dies.
  quiet: [{time: 7.9, up: 1}, {time: 9 1x2 9 1x2 9 1x2 9 1x2, up: 1}, {time: 10, up: 1 0x20}]
KafkaScrapeSlow:
  labels: {cluster: a, instance: b1, job: kafka}
  series:
    scrape_duration_seconds{cluster="a", instance="b1", job="kafka"}: $time
    up{cluster="a", instance="b1", job="kafka"}: 1
  fires: [{time: 5.1}]
  quiet: [{time: 4.9}, {time: 8.1}]
KafkaScrapeSeriesExplosion:
  labels: {cluster: a, instance: b1, job: kafka}
  series:
    scrape_samples_scraped{cluster="a", instance="b1", job="kafka"}: $count
    scrape_samples_post_metric_relabeling{cluster="a", instance="b1", job="kafka"}: $count
  fires: [{count: 100001}]
  quiet: [{count: 100000}, {count: 160001}]
PrometheusRuleFailures:
  labels: {instance: m1, rule_group: kafka_kraft}
  from: 1m
  settles: 2m
  series: {'prometheus_rule_evaluation_failures_total{job="prometheus", instance="m1", rule_group="kafka_kraft"}': $count}
  fires: [{count: 0+1}]
  quiet: [{count: 4}]
PrometheusConfigReloadFailed:
  labels: {instance: m1, job: prometheus}
  series: {'prometheus_config_last_reload_successful{job="prometheus", instance="m1"}': $good}
  fires: [{good: 0}]
  quiet: [{good: 1}]
PrometheusNotificationsFailing:
  labels: {instance: m1, alertmanager: "http://m1:9093/api/v2/alerts"}
  from: 1m
  settles: 2m
  series:
    prometheus_notifications_errors_total{job="prometheus", instance="m1", alertmanager="http://m1:9093/api/v2/alerts"}: $count
  fires: [{count: 0+1}]
  quiet: [{count: 4}]
