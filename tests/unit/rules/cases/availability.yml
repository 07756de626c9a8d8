---
KafkaNodeDown:
  interval: 15s
  labels: {cluster: a, instance: b1, role: broker, node_id: "11"}
  series:
    up{job="kafka", cluster="a", instance="c1"}: 1
    up{job="kafka", cluster="a", instance="c2"}: 1
    up{job="kafka", cluster="a", instance="c3"}: 1
    up{job="kafka", cluster="a", instance="b1"}: $b1
    up{job="kafka", cluster="a", instance="b2"}: 1
    up{job="kafka", cluster="a", instance="b3"}: 1
    up{job="kafka", cluster="b", instance="n1"}: 1
  # Down, and not scraped at all. test_restart_loops.py has the node that keeps restarting.
  fires: [{b1: 0}, {b1: null}]
  quiet: [{b1: 1}]
# test_slow_scrapes.py has the scrapes that time out.
KafkaNodeMetricsMissing:
  interval: 15s
  labels: {cluster: a, instance: b1, role: broker, node_id: "11"}
  series:
    up{job="kafka", cluster="a", instance="b1"}: $up
    scrape_samples_post_metric_relabeling{job="kafka", cluster="a", instance="b1"}: $samples
  fires: [{up: 0, samples: 200001}]
  quiet: [{up: 1, samples: 200000}, {up: 0, samples: 0}]
KafkaNoActiveController:
  interval: 15s
  labels: {cluster: a}
  series:
    kafka_controller_kafkacontroller_activecontrollercount{cluster="a", instance="c1"}: $c1
    kafka_controller_kafkacontroller_activecontrollercount{cluster="a", instance="c2"}: $c2
    kafka_controller_kafkacontroller_activecontrollercount{cluster="b", instance="n1"}: 1
    up{job="kafka", role="controller", cluster="a", instance="c1"}: 1
    up{job="kafka", role="controller", cluster="a", instance="c2"}: 1
    up{job="kafka", role="controller", cluster="a", instance="c3"}: $c3
    kafka_server_raftmetrics_current_state{cluster="a", instance="c1", role="controller", state="follower"}: $follower
  # Nobody leads, and nobody reports; a follower whose leader is there and says that it leads nothing.
  fires:
    - {c1: 0, c2: 0, c3: 0, follower: null}
    - {c1: null, c2: null, c3: null, follower: null}
    - {c1: 0, c2: 0, c3: 1, follower: 1}
  # The last one: c1 follows c3, which Prometheus does not reach.
  quiet: [{c1: 0, c2: 1, c3: 0, follower: null}, {c1: 0, c2: 0, c3: 0, follower: 1}]
KafkaMultipleActiveControllers:
  interval: 15s
  labels: {cluster: a}
  series:
    kafka_controller_kafkacontroller_activecontrollercount{cluster="a", instance="c1"}: 1
    kafka_controller_kafkacontroller_activecontrollercount{cluster="a", instance="c2"}: $c2
  fires: [{c2: 1}]
  quiet: [{c2: 0}]
KafkaControllerQuorumAtRisk:
  labels: {cluster: a}
  series:
    up{job="kafka", role="controller", cluster="a", instance="c1"}: 1
    up{job="kafka", role="controller", cluster="a", instance="c2"}: $c2
    up{job="kafka", role="controller", cluster="a", instance="c3"}: $c3
    up{job="kafka", role="broker", cluster="a", instance="b1"}: 1
    up{job="kafka", role="combined", cluster="b", instance="n1"}: 1
  fires: [{c2: 1, c3: 0}, {c2: 0, c3: null}]
  quiet: [{c2: 1, c3: 1}]
KafkaOfflinePartitions:
  interval: 15s
  labels: {cluster: a}
  series:
    kafka_controller_kafkacontroller_offlinepartitionscount{cluster="a", instance="c1"}: $offline
    kafka_controller_kafkacontroller_offlinepartitionscount{cluster="a", instance="c2"}: $offline
    # Without a controller the lag exporter tells: one partition of two has no leader.
    kafka_topic_partitions{cluster="a", topic="t"}: 2
    kafka_topic_partition_leader{cluster="a", topic="t", partition="0"}: 11
    kafka_topic_partition_leader{cluster="a", topic="t", partition="1"}: $leader
  fires: [{offline: 1, leader: 12}, {offline: null, leader: null}]
  quiet: [{offline: 0, leader: 12}, {offline: null, leader: 12}]
KafkaFencedBrokers:
  labels: {cluster: a}
  series:
    kafka_controller_kafkacontroller_fencedbrokercount{cluster="a", instance="c1"}: $fenced
    kafka_controller_kafkacontroller_fencedbrokercount{cluster="a", instance="c2"}: $fenced
  fires: [{fenced: 1}]
  quiet: [{fenced: 0}]
KafkaBrokerNotRunning:
  labels: {cluster: a, instance: b1}
  series: {'kafka_server_kafkaserver_brokerstate{cluster="a", instance="b1"}': $state}
  fires: [{state: 2}]
  quiet: [{state: 3}]
KafkaBrokerHeartbeatLate:
  interval: 15s
  labels: {cluster: a, broker: "11"}
  series:
    kafka_controller_kafkacontroller_timesincelastheartbeatreceivedms{cluster="a", instance="c1", broker="11"}: $age
  fires: [{age: 6100}]
  quiet: [{age: 5900}]
KafkaBrokerHeartbeatTimeouts:
  labels: {cluster: a}
  from: 5m
  series:
    kafka_controller_kafkacontroller_timedoutbrokerheartbeatcount{cluster="a", instance="c1"}: $count
  fires: [{count: 3x4 4x20}]
  quiet: [{count: 3}]
KafkaNodeRestarted:
  labels: {cluster: a, instance: b1, job: kafka}
  from: 14m
  series: {'process_start_time_seconds{job="kafka", cluster="a", instance="b1"}': $started}
  fires: [{started: 1x3 2x3 3x3 4x20}]
  quiet: [{started: 1x3 2x3 3x20}]
