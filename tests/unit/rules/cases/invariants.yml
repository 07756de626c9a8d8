---
KafkaRestartPending:
  labels: {cluster: a, instance: b1}
  series: {'kafka_restart_pending{job="node", cluster="a", instance="b1"}': $pending}
  fires: [{pending: 1}]
  quiet: [{pending: 0}]
KafkaMixedVersions:
  labels: {cluster: a}
  series:
    kafka_node_info{job="node", cluster="a", instance="b1", version="4.3.1"}: 1
    kafka_node_info{job="node", cluster="a", instance="b2", version="4.3.1"}: 1
    kafka_node_info{job="node", cluster="a", instance="b3", version="4.2.0"}: $other
  fires: [{other: 1}]
  quiet: [{other: null}]
KafkaFeaturesNotFinalized:
  labels: {cluster: a, feature: metadata.version}
  interval: 30m
  series:
    kafka_feature_supported_level{job="node", cluster="a", instance="b1", feature="metadata.version"}: 29
    kafka_feature_finalized_level{job="node", cluster="a", instance="b1", feature="metadata.version"}: $level
  fires: [{level: 28}]
  quiet: [{level: 29}]
KafkaPlacementViolated:
  labels: {cluster: a}
  series: {'kafka_placement_violated_partitions{job="node", cluster="a", instance="b1"}': $count}
  fires: [{count: 1}]
  quiet: [{count: 0}]
KafkaPartitionsAtRisk:
  labels: {cluster: a}
  series:
    kafka_partitions_at_risk{job="node", cluster="a", instance="b1", loss="broker"}: $count
    kafka_partitions_at_risk{job="node", cluster="a", instance="b1", loss="rack"}: 7
  fires: [{count: 1}]
  quiet: [{count: 0}]
KafkaProbeStale:
  labels: [{cluster: a}, {cluster: b}]
  from: 15m
  settles: 16m
  series:
    kafka_probe_last_success_timestamp_seconds{job="node", cluster="a", instance="b1", probe="cluster"}: $a
    kafka_probe_last_success_timestamp_seconds{job="node", cluster="b", instance="n1", probe="cluster"}: $b
    kafka_probe_last_success_timestamp_seconds{job="node", cluster="b", instance="n1", probe="node"}: 0+60
  # Its numbers are from the very beginning of the test.
  fires: [{a: 0, b: 0}]
  quiet: [{a: 0+60, b: 540}]
KafkaNodeNotInInventory:
  labels: {cluster: a, kind: voter, node_id: "4"}
  series:
    kafka_cluster_member{job="node", cluster="a", instance="b1", node_id="11", kind="voter", member_id="4"}: 1
    kafka_cluster_member{job="node", cluster="a", instance="b1", node_id="11", kind="broker", member_id="11"}: 1
    up{job="kafka", cluster="a", instance="b1", node_id="11"}: 1
    up{job="kafka", cluster="b", instance="n4", node_id="4"}: 1
    up{job="kafka", cluster="a", instance="c4", node_id="4"}: $target
  fires: [{target: null}]
  quiet: [{target: 0}, {target: 1}]
