---
KafkaCanaryFailing:
  labels: {cluster: a, instance: b1, stage: connect}
  interval: 15s
  series:
    # The monitoring host is a node of another cluster.
    kafka_canary_failed{cluster="b", instance="m1", kafka_cluster="a", broker="b1", stage="connect"}: $failed
  fires: [{failed: 1}]
  # Never; only until the leaders of a crashed broker have moved.
  quiet: [{failed: null}, {failed: 1x1 stale}]
KafkaCanaryErrorBudgetFastBurn:
  labels: {cluster: a}
  from: 60m
  settles: 61m
  series: &probes
    kafka_canary_probes_total{instance="m1", kafka_cluster="a", broker="b1"}: $probes
    kafka_canary_failures_total{instance="m1", kafka_cluster="a", broker="b1", stage="produce"}: $failures
    kafka_canary_probes_total{instance="m1", kafka_cluster="b", broker="b2"}: 0+100
    kafka_canary_failures_total{instance="m1", kafka_cluster="b", broker="b2", stage="produce"}: 0
  # 1.5 % of an hour at once, and it goes on.
  fires: [{probes: 0+100, failures: 0x59 90+2x20}]
  # 1.4 %; more, but it is over; one crash in the first minutes of a new canary.
  quiet:
    - {probes: 0+100, failures: 0+1.4}
    - {probes: 0+100, failures: 0x30 500x50}
    - {probes: _x59 0+18x20, failures: _x59 0 2x20}
KafkaCanaryErrorBudgetSlowBurn:
  labels: {cluster: a}
  from: 360m
  settles: 361m
  series: *probes
  fires: [{probes: 0+100, failures: 0x359 230x40}]
  # 0.55 %; more, but it is over.
  quiet: [{probes: 0+100, failures: 0+0.55}, {probes: 0+100, failures: 0x300 900x100}]
KafkaCanaryLatencyBudgetBurn:
  labels: {cluster: a}
  # The ninth slow minute of an hour.
  from: 68m
  series:
    kafka_canary_round_trip_seconds{instance="m1", kafka_cluster="a", broker="b1"}: $seconds
    kafka_canary_round_trip_seconds{instance="m1", kafka_cluster="b", broker="b2"}: 0.01
  fires: [{seconds: 0.01x59 0.51x30}]
  # Just fast enough; slow, but it is over.
  quiet: [{seconds: 0.49}, {seconds: 0.01x29 0.9x19 0.01x40}]
KafkaCanaryBrokerNotProbed:
  labels: {cluster: a, instance: b1}
  series:
    kafka_canary_probed{instance="m1", kafka_cluster="a", broker="b1"}: $probed
    up{job="kafka", cluster="a", instance="b1"}: $up
  fires: [{probed: 0, up: 1}]
  quiet: [{probed: 1, up: 1}, {probed: 0, up: 0}]
KafkaCanaryStale:
  labels: {cluster: a}
  series:
    kafka:canary:expected{cluster="a"}: $expected
    kafka_canary_last_round_timestamp_seconds{instance="m1", kafka_cluster="a"}: $ended
    kafka_canary_last_round_timestamp_seconds{instance="m1", kafka_cluster="b"}: 0+60
  fires: [{expected: 1, ended: null}, {expected: 1, ended: -310+60}]
  quiet: [{expected: 1, ended: -290+60}, {expected: null, ended: null}]
