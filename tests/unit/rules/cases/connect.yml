---
# Cluster a has the worker w1, the connector db and the mirror old. The probe's results are 170 s old, or outdated at 190 s.
KafkaConnectWorkerDown:
  labels: {cluster: a, instance: w1}
  series:
    <<: &probe
      kafka_connect_probe_timestamp_seconds{cluster="a", instance="w1"}: $probed
      kafka_connect_worker_healthy{cluster="a", instance="w1"}: $healthy
    up{job="kafka_connect", cluster="a", instance="w1"}: $up
  quiet:
    - &worker {up: 1, healthy: 1, probed: -170+60}
    # A restart.
    - {<<: *worker, up: 1x5 0x1 1x5, healthy: 1x5 0x2 1x5}
  fires:
    - {<<: *worker, up: 0}
    - {<<: *worker, healthy: 0}
    - {<<: *worker, probed: -190+60}
    - {up: 1, healthy: null, probed: null}
    - {up: null, healthy: null, probed: null}
    # A crash loop.
    - {<<: *worker, up: 0 1 0 1 0 1x5, healthy: 0}
KafkaConnectTasksFailed:
  labels: {cluster: a, connector: db}
  series:
    <<: *probe
    kafka_connect_connector_state{cluster="a", instance="w1", connector="db", state="running"}: $runs
    kafka_connect_connector_state{cluster="a", instance="w1", connector="db", state="failed"}: $broken
    kafka_connect_connector_state{cluster="a", instance="w1", connector="db", state="stopped"}: $stopped
    kafka_connect_tasks{cluster="a", instance="w1", connector="db", state="running"}: $running
    kafka_connect_tasks{cluster="a", instance="w1", connector="db", state="failed"}: $failed
    kafka_connect_tasks{cluster="a", instance="w1", connector="db", state="unassigned"}: $unassigned
    # No group matches, so it has no tasks.
    kafka_connect_connector_state{cluster="a", instance="w1", connector="mirror-old-checkpoint", state="running"}: 1
  quiet:
    - &tasks {<<: *worker, runs: 1, broken: null, stopped: null, running: 1, failed: 0, unassigned: 0}
    - {<<: *tasks, runs: null, stopped: 1, running: 0}
    # It is not created yet; a restart of the only worker.
    - {<<: *tasks, runs: null, running: null, failed: null, unassigned: null}
    - {<<: *tasks, healthy: 1x4 0x1 1x5, unassigned: 0x6 1 0x5}
  fires:
    - {<<: *tasks, failed: 1}
    - {<<: *tasks, failed: 1 0 1 0 1 0 1x5}
    - {<<: *tasks, unassigned: 1}
    - {<<: *tasks, running: 0}
    - {<<: *tasks, runs: null, broken: 1}
    # It is deleted; the only worker is cut off; its probe stops.
    - {<<: *tasks, runs: 1x0 stale, running: 1x0 stale}
    - {<<: *tasks, healthy: 1 0x10}
    - {<<: *tasks, probed: -130}
KafkaConnectRebalancing:
  labels: {cluster: a}
  settles: 5m
  series:
    kafka_connect_worker_rebalancing{job="kafka_connect", cluster="a", instance="w1"}: $now
    kafka_connect_worker_rebalances_total{job="kafka_connect", cluster="a", instance="w1"}: $total
  fires: [{now: 1, total: 3}, {now: 0, total: 0+1.1}]
  quiet: [{now: 0, total: 0+0.9}]
KafkaConnectRecordsSkipped:
  labels: {cluster: a, connector: db}
  from: 30m
  series:
    kafka_connect_task_records_skipped_total{cluster="a", instance="w1", connector="db", task="0"}: $skipped
  # One more; one before a task's first scrape.
  fires: [{skipped: 4x29 5x9}, {skipped: _x30 1x9}]
  # None; long ago; long ago, with a gap in the scrapes.
  quiet: [{skipped: 0}, {skipped: 4}, {skipped: 4x9 stale _x9 4x20}]
KafkaMirrorBehind:
  labels: {cluster: a, mirror: old}
  series: &measurement
    <<: *probe
    kafka_mirror_active{cluster="a", instance="w1", mirror="old"}: $active
    kafka_mirror_measured{cluster="a", instance="w1", mirror="old"}: $measured
    kafka_mirror_lag_seconds{cluster="a", instance="w1", mirror="old", topic="orders"}: $lag
    kafka_mirror_source_retention_seconds{cluster="a", instance="w1", mirror="old", topic="orders"}: $retention
    kafka_mirror_stale_groups{cluster="a", instance="w1", mirror="old"}: $groups
    kafka_mirror_findings{cluster="a", instance="w1", mirror="old", kind="missing"}: $findings
  quiet:
    - &mirror {<<: *worker, active: 1, measured: 1, lag: 290, retention: 600, groups: 0, findings: 0}
    # Switched over; a restart of the only worker.
    - {<<: *mirror, active: 0, measured: null, lag: null}
    - {<<: *mirror, healthy: 1x10 0x2 1x5}
  fires:
    - {<<: *mirror, lag: 310}
    - {<<: *mirror, measured: 0, lag: 0}
    - {<<: *mirror, probed: -190+60, lag: 0}
    - {<<: *mirror, active: null, measured: null, lag: null}
    - {<<: *mirror, measured: 1 0 1 0 1 0x10, lag: 310}
KafkaMirrorNearRetention:
  labels: {cluster: a, mirror: old}
  series: *measurement
  fires: [{<<: *mirror, lag: 310}]
  quiet: [*mirror, {<<: *mirror, retention: -1}, {<<: *mirror, lag: 310, active: 0}, {<<: *mirror, lag: 310, probed: -190+60}]
KafkaMirrorOffsetsStale:
  labels: {cluster: a, mirror: old}
  series: *measurement
  fires: [{<<: *mirror, groups: 1}]
  quiet: [*mirror, {<<: *mirror, groups: 1, active: 0}, {<<: *mirror, groups: 1, probed: -190+60}]
KafkaMirrorCopyDiffers:
  labels: {cluster: a, mirror: old}
  series: *measurement
  fires: [{<<: *mirror, findings: 1}, {<<: *mirror, findings: 1, active: 0}]
  quiet: [*mirror, {<<: *mirror, findings: 1, probed: -190+60}]
