---
# The same metric names for offsets, whichever exporter provides them: danielqsj/kafka_exporter (kafka_topic_partition_*,
# kafka_consumergroup_current_offset, label consumergroup) or klag-exporter (kafka_partition_*, kafka_consumergroup_group_*, label
# group). `max by` removes duplicates when a cluster has both. Share groups come from the probe (kafka_sharegroup_*); their start offset
# counts as committed. The built-in exporter has danielqsj's names, and reports the time of its reading as klag-exporter does.
#
# Both omit partitions whose leader does not answer, so while a broker is down, a sum over their series is not the total. Values of a group
# in a topic therefore exist twice:
#   kafka:group_topic:…       is for people and exists only while every partition is visible: a gap is honest, a partial sum is not.
#   kafka:group_topic:…:seen  covers the partitions visible now, so it is a lower bound. For alerts.
# An alert uses the latest value of the first within five minutes, then the second: a gap neither resolves the alert nor restarts its `for`.
#
# Offsets are gauges: rate() would treat a rewound group as a counter reset and report millions of messages, so a clamped difference is
# used. Partitions without a commit are -1 in one exporter and absent in the other; both are excluded.
#
# The rules of a group run in their order with the same timestamp, so a sum is never older than its parts. A rule costs time for every
# series of each of its selectors, so only the lag and the traffic follow every scrape. `python -m tools.bench.rules` shows the costs.
groups:
  - name: kafka_offsets
    rules:
      # Rates divide by the time between two readings: danielqsj's exporter reads while it is scraped, every 45 s, and klag-exporter serves
      # its last offsets for three more rounds if it cannot reach Kafka. timestamp() gives the time of a scrape only for a plain selector of
      # scraped series. With two exporters, the later reading has the higher offsets.
      - record: kafka:cluster:latest_reading
        inline: true
        expr: >-
          max by (cluster) (kafka_lag_exporter_last_update_timestamp_seconds or timestamp(kafka_brokers))
          or max by (cluster) (timestamp(kafka_partition_latest_offset))
      - record: kafka:cluster:offsets_read_timestamp_seconds
        expr: kafka:cluster:latest_reading
      # The file of a probe that has stopped is still scraped, and its offsets would look like a group that has stopped.
      - record: kafka:node:probe_outdated
        expr: time() - max by (cluster, instance) (kafka_probe_last_success_timestamp_seconds{probe="cluster"}) > [[ seconds 5m ]]

      # If klag-exporter gets only one end of a partition, it reports that value for both ends; if it gets neither, -1001. So a head that falls
      # back to the beginning, and a beginning that jumps to the head, are excluded for five minutes.
      - record: kafka:topic_partition:head
        expr: >-
          max by (cluster, topic, partition) (kafka_topic_partition_current_offset
          or (kafka_partition_latest_offset unless (kafka_partition_latest_offset <= kafka_partition_earliest_offset
          and kafka_partition_latest_offset < max_over_time(kafka_partition_latest_offset[5m])))) >= 0
      # Exists only while a transaction is open.
      - record: kafka:topic_partition:last_stable
        expr: max by (cluster, topic, partition) (kafka_partition_last_stable_offset unless on (cluster, instance) kafka:node:probe_outdated)

      # The number of partitions in the metadata, from the exporter, or from the probe for topics that the exporter saw within the last hour.
      # Without either, the maximum number seen within 15 minutes, unless all brokers answer and none has the topic: it was deleted.
      - record: kafka:topic:partitions_seen
        expr: count by (cluster, topic) (kafka:topic_partition:head)
      - record: kafka:topic:partitions
        expr: >-
          max by (cluster, topic) (kafka_topic_partitions
          or kafka_topic_metadata_partitions and on (cluster, topic) max_over_time(kafka:topic:partitions_seen[1h:5m])
          or max_over_time(kafka:topic:partitions_seen[15m])
          unless on (cluster) (kafka_topic_partitions or kafka_topic_metadata_partitions)
          unless on (cluster, topic) (max_over_time(kafka:topic:partitions_seen[15m]) and on (cluster) kafka:topic:log_bytes
          unless on (cluster, topic) kafka:topic:log_bytes)
          or kafka:topic:partitions_seen)
      - record: kafka:topic:partitions_unseen
        expr: clamp_min(kafka:topic:partitions - (kafka:topic:partitions_seen or kafka:topic:partitions * 0), 0)
      - record: kafka:cluster:partitions_unseen
        expr: sum by (cluster) (kafka:topic:partitions_unseen) or max by (cluster) (up{job="kafka_exporter"} == 1) * 0

      # After the loss of a broker, its partitions seem to stand still: the head is the high watermark, which waits for a lost replica until that
      # leaves the ISR (replica.lag.time.max.ms, 30 s). Exists only for that long, and not if all brokers have answered the built-in
      # exporter, because then only a scrape was lost.
      - record: kafka:cluster:heads_held
        expr: >-
          max_over_time(kafka:brokers:up[75s]) > kafka:brokers:up
          unless sum by (cluster) (min by (cluster, id) (kafka_lag_exporter_broker_up)) >= kafka:brokers:expected
      # The time of the latest reading, if a rate can begin or end with it. It cannot if:
      # - heads were held when it was taken, even if they no longer are;
      # - a scrape of danielqsj's exporter took much longer than usual: it waited for a silent broker, and read some offsets up to 30 s
      #   after its timestamp.
      - record: kafka:cluster:settled_reading
        inline: true
        expr: >-
          kafka:cluster:latest_reading
          unless on (cluster) kafka:cluster:heads_held
          unless on (cluster) max_over_time(timestamp(kafka:cluster:heads_held)[3m:15s]) - [[ seconds 15s ]]
          > on (cluster) kafka:cluster:latest_reading
          unless on (cluster) (scrape_duration_seconds{job="kafka_exporter"}
          > quantile_over_time(0.5, scrape_duration_seconds{job="kafka_exporter"}[15m]) + [[ seconds 8s ]]
          and on (cluster, instance) (kafka_brokers unless kafka_lag_exporter_last_update_timestamp_seconds))
      # If another scrape has arrived since the first rule of this group, offsets and time may be of different readings.
      - record: kafka:cluster:offsets_settled_timestamp_seconds
        expr: kafka:cluster:offsets_read_timestamp_seconds == kafka:cluster:settled_reading
      # While this exists, rates keep their last value: for at most three minutes after the last settled reading.
      - record: kafka:cluster:offsets_unsettled
        expr: >-
          group by (cluster) (kafka:cluster:offsets_read_timestamp_seconds unless kafka:cluster:offsets_settled_timestamp_seconds
          and last_over_time(kafka:cluster:offsets_settled_timestamp_seconds[3m]))
      - record: kafka:topic:head
        expr: sum by (cluster, topic) (kafka:topic_partition:head) unless kafka:topic:partitions_unseen > 0
      # If the head of five minutes ago was not settled or not visible, an earlier one is used. A new topic has none. A head that was
      # higher belongs to a topic of the same name that was deleted.
      - record: kafka:topic:head:rate5m
        inline: true
        expr: >-
          (kafka:topic:head - kafka:topic:head offset 5m >= 0) / on (cluster) group_left ()
          (kafka:cluster:offsets_settled_timestamp_seconds - kafka:cluster:offsets_settled_timestamp_seconds offset 5m > 0)
          or (kafka:topic:head - kafka:topic:head offset 6m >= 0) / on (cluster) group_left ()
          (kafka:cluster:offsets_settled_timestamp_seconds - kafka:cluster:offsets_settled_timestamp_seconds offset 6m > 0)
          or (kafka:topic:head - kafka:topic:head offset 7m >= 0) / on (cluster) group_left ()
          (kafka:cluster:offsets_settled_timestamp_seconds - kafka:cluster:offsets_settled_timestamp_seconds offset 7m > 0)
          or (kafka:topic:head - kafka:topic:head offset 8m >= 0) / on (cluster) group_left ()
          (kafka:cluster:offsets_settled_timestamp_seconds - kafka:cluster:offsets_settled_timestamp_seconds offset 8m > 0)
          or last_over_time(kafka:topic:messages_in:rate5m[3m]) and on (cluster) kafka:cluster:offsets_unsettled
          or (delta(kafka:topic:head[5m]) >= 0) / [[ seconds 5m ]]
          unless (kafka:topic:partitions offset 5m unless kafka:topic:head offset 5m)
          and on (cluster) kafka:cluster:offsets_settled_timestamp_seconds unless on (cluster) kafka:cluster:heads_held offset 5m
      # klag-exporter has no metadata, so a partition that seems new may be one that was away for long, and its head is not traffic.
      # If offsets are missing, the brokers' own counters are used, as long as no broker was away: what it had not yet reported is lost.
      - record: kafka:topic:messages_in:rate5m
        expr: >-
          kafka:topic:head:rate5m and kafka:topic:head
          unless (kafka:topic:partitions > min_over_time(kafka:topic:partitions[8m]) unless on (cluster) kafka_brokers)
          or sum by (cluster, topic) (rate(kafka_server_brokertopicmetrics_messagesin_total{topic!=""}[5m]))
          and on (cluster, topic) kafka:topic:partitions
          unless on (cluster) max by (cluster) (max_over_time(kafka_controller_kafkacontroller_activebrokercount[5m]))
          > on (cluster) min_over_time(kafka:brokers:up[5m])

      # These two have a series for each exporter.
      - record: kafka:group_partition:latest_commit
        inline: true
        expr: >-
          (kafka_consumergroup_current_offset or (label_replace(kafka_consumergroup_group_offset, "consumergroup", "$1", "group", "(.*)")
          or kafka_sharegroup_start_offset unless on (cluster, instance) kafka:node:probe_outdated)) >= 0
      # klag-exporter reports a lag of 0 if it does not know the head.
      - record: kafka:group_partition:latest_lag
        inline: true
        expr: >-
          (kafka_consumergroup_lag or (label_replace(kafka_consumergroup_group_lag
          and on (cluster, topic, partition) kafka:topic_partition:head, "consumergroup", "$1", "group", "(.*)")
          or kafka_sharegroup_lag unless on (cluster, instance) kafka:node:probe_outdated)) >= 0
      - record: kafka:group_topic:lag:seen
        expr: >-
          sum by (cluster, consumergroup, topic) (max by (cluster, consumergroup, topic, partition) (kafka:group_partition:latest_lag))
      # The other values of a group in a topic exist only where this one does.
      - record: kafka:group_topic:lag
        expr: >-
          kafka:group_topic:lag:seen
          unless on (cluster, topic) kafka:topic:partitions_unseen > 0
          unless on (cluster, consumergroup, topic) (kafka:group_partition:latest_commit
          unless on (cluster, consumergroup, topic, partition) kafka:group_partition:latest_lag)

  - name: kafka_commits
    interval: "[[ slow_interval ]]"
    rules:
      # This group runs at other moments than the first, so it notes the time of its own reading.
      - record: kafka:cluster:commits_read_timestamp_seconds
        expr: kafka:cluster:latest_reading
      - record: kafka:group_partition:committed
        expr: max by (cluster, consumergroup, topic, partition) (kafka:group_partition:latest_commit)
      - record: kafka:cluster:commits_settled_timestamp_seconds
        expr: kafka:cluster:commits_read_timestamp_seconds == kafka:cluster:settled_reading
      - record: kafka:group_partition:lag
        expr: max by (cluster, consumergroup, topic, partition) (kafka:group_partition:latest_lag)
      - record: kafka:topic_partition:oldest
        expr: >-
          max by (cluster, topic, partition) (kafka_topic_partition_oldest_offset
          or (kafka_partition_earliest_offset unless (kafka_partition_earliest_offset >= kafka_partition_latest_offset
          and kafka_partition_earliest_offset > min_over_time(kafka_partition_earliest_offset[5m])))) >= 0
      - record: kafka:partition:messages_in:rate5m
        expr: >-
          (kafka:topic_partition:head - kafka:topic_partition:head offset 5m >= 0) / on (cluster) group_left ()
          (kafka:cluster:offsets_read_timestamp_seconds - kafka:cluster:offsets_read_timestamp_seconds offset 5m > 0)
          or (delta(kafka:topic_partition:head[5m]) >= 0) / [[ seconds 5m ]] and kafka:topic_partition:head
          unless on (cluster, topic) kafka:topic:partitions_unseen offset 5m > 0

      - record: kafka:group_topic:lag_partition_max:seen
        expr: max by (cluster, consumergroup, topic) (kafka:group_partition:lag)
      # The total may be one scrape older, and not know yet that a partition is missing.
      - record: kafka:group_topic:lag_partition_max
        expr: >-
          kafka:group_topic:lag_partition_max:seen and kafka:group_topic:lag
          unless on (cluster, consumergroup, topic) (kafka:group_partition:committed unless kafka:group_partition:lag)
      - record: kafka:group_topic:uncommitted_partitions
        expr: >-
          count by (cluster, consumergroup, topic)
          (max by (cluster, consumergroup, topic, partition) (kafka_consumergroup_lag) == -1)
          unless on (cluster, topic) kafka:topic:partitions_unseen > 0

      # The probe reads share groups at its own pace.
      - record: kafka:group_partition:messages_consumed:rate5m
        inline: true
        expr: >-
          max by (cluster, consumergroup, topic, partition) (
          clamp_min(kafka_sharegroup_start_offset - (kafka_sharegroup_start_offset offset 5m >= 0), 0) / on (cluster, instance) group_left ()
          (kafka_probe_last_success_timestamp_seconds{probe="cluster"}
          - kafka_probe_last_success_timestamp_seconds{probe="cluster"} offset 5m > 0))
          or clamp_min(kafka:group_partition:committed - kafka:group_partition:committed offset 5m, 0) / on (cluster) group_left ()
          (kafka:cluster:commits_settled_timestamp_seconds - kafka:cluster:commits_settled_timestamp_seconds offset 5m > 0)
          or clamp_min(kafka:group_partition:committed - kafka:group_partition:committed offset 6m, 0) / on (cluster) group_left ()
          (kafka:cluster:commits_settled_timestamp_seconds - kafka:cluster:commits_settled_timestamp_seconds offset 6m > 0)
          or clamp_min(kafka:group_partition:committed - kafka:group_partition:committed offset 7m, 0) / on (cluster) group_left ()
          (kafka:cluster:commits_settled_timestamp_seconds - kafka:cluster:commits_settled_timestamp_seconds offset 7m > 0)
          or clamp_min(kafka:group_partition:committed - kafka:group_partition:committed offset 8m, 0) / on (cluster) group_left ()
          (kafka:cluster:commits_settled_timestamp_seconds - kafka:cluster:commits_settled_timestamp_seconds offset 8m > 0)
          or (kafka:group_partition:committed - min_over_time(kafka:group_partition:committed[5m])) / [[ seconds 5m ]]
      # Like the traffic, this keeps its last value for up to three minutes while readings are not settled.
      - record: kafka:group_topic:messages_consumed:rate5m:seen
        expr: >-
          last_over_time(kafka:group_topic:messages_consumed:rate5m:seen[3m])
          and on (cluster) (kafka:cluster:commits_read_timestamp_seconds unless kafka:cluster:commits_settled_timestamp_seconds
          and last_over_time(kafka:cluster:commits_settled_timestamp_seconds[3m]))
          or sum by (cluster, consumergroup, topic) (kafka:group_partition:messages_consumed:rate5m)
      # Also absent while the five-minute window starts in a gap: the group existed before it, but not at that moment.
      - record: kafka:group_topic:messages_consumed:rate5m
        expr: >-
          kafka:group_topic:messages_consumed:rate5m:seen and kafka:group_topic:lag
          unless (last_over_time(kafka:group_topic:lag[15m] offset 5m) unless kafka:group_topic:lag offset 5m)

      # The number of partitions in which the group has not reached the head of that time. Exact at any rate, even while producers pause. If
      # the head was not visible at that moment, a value from up to two minutes earlier is used. The start offset of a share group
      # may stay behind although it has no lag.
      - record: kafka:group_topic:lag_older_than_seconds:seen
        labels: {le: "60"}
        expr: >-
          kafka:group_topic:lag_partition_max:seen == 0 or sum by (cluster, consumergroup, topic) (kafka:group_partition:committed
          < bool on (cluster, topic, partition) group_left () last_over_time(kafka:topic_partition:head[2m] offset 1m))
      - record: kafka:group_topic:lag_older_than_seconds:seen
        labels: {le: "300"}
        expr: >-
          kafka:group_topic:lag_partition_max:seen == 0 or sum by (cluster, consumergroup, topic) (kafka:group_partition:committed
          < bool on (cluster, topic, partition) group_left () last_over_time(kafka:topic_partition:head[2m] offset 5m))
      - record: kafka:group_topic:lag_older_than_seconds:seen
        labels: {le: "900"}
        expr: >-
          kafka:group_topic:lag_partition_max:seen == 0 or sum by (cluster, consumergroup, topic) (kafka:group_partition:committed
          < bool on (cluster, topic, partition) group_left () last_over_time(kafka:topic_partition:head[2m] offset 15m))
      - record: kafka:group_topic:lag_older_than_seconds:seen
        labels: {le: "3600"}
        expr: >-
          kafka:group_topic:lag_partition_max:seen == 0 or sum by (cluster, consumergroup, topic) (kafka:group_partition:committed
          < bool on (cluster, topic, partition) group_left () last_over_time(kafka:topic_partition:head[2m] offset 1h))
      - record: kafka:group_topic:lag_older_than_seconds
        expr: kafka:group_topic:lag_older_than_seconds:seen and on (cluster, consumergroup, topic) kafka:group_topic:lag
      # The highest step that the group has not reached: it is at least that many seconds behind. 0 means less than a minute.
      - record: kafka:group_topic:lag_seconds_at_least
        expr: >-
          sum by (cluster, consumergroup, topic) (
          clamp_max(kafka:group_topic:lag_older_than_seconds{le="60"}, 1) * 60
          or clamp_max(kafka:group_topic:lag_older_than_seconds{le="300"}, 1) * 240
          or clamp_max(kafka:group_topic:lag_older_than_seconds{le="900"}, 1) * 600
          or clamp_max(kafka:group_topic:lag_older_than_seconds{le="3600"}, 1) * 2700)
      # Lag divided by the incoming rate, for the worst partition. Absent if nothing comes in; lag_seconds_at_least is still correct then.
      - record: kafka:group_topic:lag_seconds_estimate
        expr: >-
          max by (cluster, consumergroup, topic) (kafka:group_partition:lag
          / on (cluster, topic, partition) group_left () (kafka:partition:messages_in:rate5m > 0))
          and kafka:group_topic:lag
          unless on (cluster, topic) kafka:topic:partitions_unseen offset 5m > 0
      # Time until the group has caught up at the current rate. Absent if it never will.
      - record: kafka:group_topic:lag_drain_seconds
        expr: >-
          kafka:group_topic:lag / (kafka:group_topic:messages_consumed:rate5m
          - on (cluster, topic) group_left () kafka:topic:messages_in:rate5m > 0)
      # Distance to data loss: the position of the worst partition between the oldest message (0; below 0, messages are already lost) and the
      # newest (1). Only where retention has started to delete.
      - record: kafka:group_topic:retention_headroom:ratio:seen
        expr: >-
          min by (cluster, consumergroup, topic) (
          (kafka:group_partition:committed - on (cluster, topic, partition) group_left () (kafka:topic_partition:oldest > 0))
          / on (cluster, topic, partition) group_left () (kafka:topic_partition:head - kafka:topic_partition:oldest > 0))
      - record: kafka:group_topic:retention_headroom:ratio
        expr: kafka:group_topic:retention_headroom:ratio:seen and kafka:group_topic:lag
      - record: kafka:cluster:groups
        expr: count by (cluster) (count by (cluster, consumergroup) (kafka:group_partition:committed))
