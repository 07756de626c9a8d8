---
# Groups that read too slowly, have stopped, or are about to lose messages. The records of offsets.yml make these rules work with any lag
# exporter, with several at once, and with share groups. No rule requires members: the exporters see none for streams groups, share groups
# and manual assignment, and kafka_exporter, unlike the built-in exporter, sees none for the new protocol (KIP-848).
#
# `last_over_time(x[5m])` bridges the time in which a partition is not visible. keep_firing_for would not help: it bridges gaps only for
# alerts that already fire, not while `for` is running.
#
# kafka:consumer:… has a series for each group and topic, like kafka:group_topic:…, but is for alerts: it covers the visible partitions.
#
# The time that a healthy group may take is in the expressions and not in `for`, so that no critical alert is pending between its commits.
#
# kafka_consumer_policies provides declared_pauses, declared_severities, and the rules with `each` (_monitoring/rule_policies.py).
thresholds:
  lag_ignored:
    default: 10
    unit: messages
    says: "lag of one partition to ignore: transaction markers and aborted records at its end are never delivered"
  lag_messages: {default: 100000, unit: messages, says: lag of a group in a topic}
  lag_growing_messages: {default: 1000, unit: messages, says: lag below which growth is ignored}
  lag_growth: {default: 1.2, unit: times, says: "current lag, as a multiple of the lag half an hour ago"}
  retention_headroom: {default: 0.1, unit: ratio, says: "position of a group between the oldest message (0) and the newest (1)"}
  rebalances: {default: 60, unit: rebalances per hour, says: rebalances of all groups in a cluster}
  watched_rate: {default: 10, unit: messages per second, says: traffic of a watched topic an hour ago and a day ago}
groups:
  - name: kafka_consumers
    interval: "[[ slow_interval ]]"
    rules:
      # A group that has read up to an open transaction cannot read on, and gets five minutes after its end.
      - record: kafka:group_partition:blocked
        expr: >-
          (min_over_time(kafka:topic_partition:last_stable[5m])
          - on (cluster, topic, partition) group_right () last_over_time(kafka:group_partition:committed[5m])) >= 0 <= [[ lag_ignored ]]
      # The lag that alerts count.
      - record: kafka:group_partition:backlog
        inline: true
        expr: last_over_time(kafka:group_partition:lag[5m]) > [[ lag_ignored ]] unless kafka:group_partition:blocked
      - record: kafka:consumer:backlog
        expr: sum by (cluster, consumergroup, topic) (kafka:group_partition:backlog)
      - record: kafka:group_partition:backlog_start
        inline: true
        expr: last_over_time(kafka:group_partition:committed[5m]) and kafka:group_partition:backlog
      # The messages that have waited for 15 minutes. The lag alone does not show this: it may be an old marker and a new burst. A head that was higher
      # belongs to a topic of the same name that was deleted.
      - record: kafka:group_partition:waiting15m
        expr: >-
          (last_over_time(kafka:topic_partition:head[5m] offset 15m) <= last_over_time(kafka:topic_partition:head[5m]))
          - on (cluster, topic, partition) group_right () kafka:group_partition:backlog_start > [[ lag_ignored ]]

      # Exists if the group has committed a higher offset within five minutes.
      - record: kafka:consumer:advanced5m
        expr: >-
          group by (cluster, consumergroup, topic) (kafka:group_partition:committed
          > (last_over_time(kafka:group_partition:committed[5m] offset 5m) or min_over_time(kafka:group_partition:committed[5m])))
      # In klag-exporter's states, 0 is Unknown, 4 is Dead and 5 is Empty.
      - record: kafka:group:has_members
        expr: >-
          max by (cluster, consumergroup) (last_over_time(kafka_consumergroup_members[5m]) > bool 0
          or label_replace((last_over_time(kafka_consumergroup_group_state[5m]) > 0 != 4) != bool 5, "consumergroup", "$1", "group", "(.*)"))
      # A group is in use if it has advanced in three five-minute steps of the last day, or at all if it has members.
      - record: kafka:consumer:abandoned
        expr: >-
          group by (cluster, consumergroup, topic) (kafka:consumer:backlog)
          unless (count_over_time(kafka:consumer:advanced5m[1d:5m]) or kafka:consumer:advanced5m)
          >= on (cluster, consumergroup) group_left ()
          (kafka:group:has_members == 1 or 3 * group by (cluster, consumergroup) (kafka:consumer:backlog))

      - record: kafka:consumer:known
        needs: declared_severities
        expr: group by (cluster, consumergroup, topic) (kafka:group_partition:committed or kafka:group_partition:lag)
      - record: kafka:consumer:max_pause_seconds
        needs: declared_pauses
        expr: ([[ declared_pauses ]]) > 0
      - record: kafka:consumer:declared_severity
        needs: declared_severities
        expr: ([[ declared_severities ]]) >= 0
      # The highest severity of a group's alerts in a topic, if it has a limit: 0 none, 1 info, 2 warning, 3 critical.
      - record: kafka:consumer:severity_limit
        expr: kafka:consumer:declared_severity or 2 * kafka:consumer:abandoned

      # The messages that have waited for longer than the group may pause: 15 minutes, unless a policy says otherwise.
      - record: kafka:group_partition:overdue
        expr: kafka:group_partition:waiting15m unless on (cluster, consumergroup, topic) kafka:consumer:max_pause_seconds
      - record: kafka:group_partition:overdue
        each: pause
        expr: >-
          (last_over_time(kafka:topic_partition:head[15m] offset [[ pause ]]) <= last_over_time(kafka:topic_partition:head[5m]))
          - on (cluster, topic, partition) group_right () kafka:group_partition:backlog_start > [[ lag_ignored ]]
          [[ with_this_pause ]]
      # Of the topics with such messages, the partitions in which the group's offset has changed within the same time.
      - record: kafka:group_partition:moved
        expr: >-
          last_over_time(kafka:group_partition:committed[5m]) and on (cluster, consumergroup, topic) kafka:group_partition:overdue
          unless last_over_time(kafka:group_partition:committed[5m]) == last_over_time(kafka:group_partition:committed[5m] offset 15m)
          unless on (cluster, consumergroup, topic) kafka:consumer:max_pause_seconds
      - record: kafka:group_partition:moved
        each: pause
        expr: >-
          last_over_time(kafka:group_partition:committed[5m]) and on (cluster, consumergroup, topic) kafka:group_partition:overdue
          unless last_over_time(kafka:group_partition:committed[5m])
          == last_over_time(kafka:group_partition:committed[15m] offset [[ pause ]])
          [[ with_this_pause ]]
      # This includes the time that a job needs to process the messages that arrived during its pause.
      - record: kafka:consumer:pausing
        needs: declared_pauses
        expr: kafka:consumer:max_pause_seconds unless on (cluster, consumergroup, topic) kafka:group_partition:overdue

      # A group that keeps up can be at the oldest message too, if retention is short or records are deleted once they are read. So the
      # distance to data loss only counts if the group has not come within two minutes of the head for 15 minutes. Kafka Streams deletes
      # what it has read from its repartition topics, which have no retention.
      - record: kafka:group_partition:waiting2m
        expr: >-
          (last_over_time(kafka:topic_partition:head[5m] offset 2m) <= last_over_time(kafka:topic_partition:head[5m]))
          - on (cluster, topic, partition) group_right () kafka:group_partition:backlog_start > [[ lag_ignored ]]
      - record: kafka:consumer:trailing
        expr: >-
          group by (cluster, consumergroup, topic) (kafka:group_partition:waiting2m)
          or 0 * group by (cluster, consumergroup, topic) (kafka:group_partition:committed)
      - record: kafka:consumer:backlog_headroom:ratio
        expr: >-
          min by (cluster, consumergroup, topic) (
          ((last_over_time(kafka:group_partition:committed[5m]) and kafka:group_partition:waiting2m{topic!~".*-repartition"})
          - on (cluster, topic, partition) group_left () (last_over_time(kafka:topic_partition:oldest[5m]) > 0))
          / on (cluster, topic, partition) group_left ()
          (last_over_time(kafka:topic_partition:head[5m]) - last_over_time(kafka:topic_partition:oldest[5m]) > 0))
          and min_over_time(kafka:consumer:trailing[15m]) == 1 and last_over_time(kafka:consumer:trailing[1h] offset 15m)

      - alert: KafkaConsumerBehind15m
        profile: core
        severity: warning
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        expr: >-
          count by (cluster, consumergroup, topic) (kafka:group_partition:waiting15m)
          unless kafka:consumer:pausing [[ with_this_severity ]]
        for: 5m
        labels: {le: "900"}
        summary: "{{ $labels.consumergroup }} is more than 15 minutes behind in {{ $labels.topic }}"
        description: >-
          In {{ $value }} partitions of {{ $labels.topic }}, group {{ $labels.consumergroup }} has not yet committed messages that were written
          more than 15 minutes ago.
      - alert: KafkaConsumerLagHigh
        profile: full
        severity: warning
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        expr: kafka:consumer:backlog > [[ lag_messages ]] unless kafka:consumer:pausing [[ with_this_severity ]]
        for: 15m
        summary: "{{ $labels.consumergroup }} has a high lag in {{ $labels.topic }}"
        description: >-
          Group {{ $labels.consumergroup }} is {{ $value | humanize }} messages behind in {{ $labels.topic }}.
      - alert: KafkaConsumerLagGrowing
        profile: core
        severity: warning
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        # The lag of the partitions that are visible (:seen) only stands in for a total that has been missing for five minutes. A group that
        # reaches the head at each of its rare commits is not falling behind, even if more traffic has raised its lag.
        expr: >-
          kafka:consumer:backlog > [[ lag_growing_messages ]]
          and (last_over_time(kafka:group_topic:lag[5m]) or kafka:group_topic:lag:seen)
          > [[ lag_growth ]] * (last_over_time(kafka:group_topic:lag[5m] offset 30m) or kafka:group_topic:lag:seen offset 30m)
          and (deriv(kafka:group_topic:lag[15m]) or deriv(kafka:group_topic:lag:seen[15m])) > 0
          unless kafka:consumer:trailing == 0
          unless kafka:consumer:pausing [[ with_this_severity ]]
        for: 15m
        summary: "{{ $labels.consumergroup }} is falling behind in {{ $labels.topic }}"
        description: >-
          Group {{ $labels.consumergroup }} is {{ $value | humanize }} messages behind in {{ $labels.topic }}, and its lag has been growing
          for half an hour.
      - alert: KafkaConsumerStalled
        profile: core
        severity: critical
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        expr: >-
          max by (cluster, consumergroup, topic) (kafka:group_partition:overdue)
          unless on (cluster, consumergroup, topic) kafka:group_partition:moved [[ with_this_severity ]]
        for: 5m
        summary: "{{ $labels.consumergroup }} has stopped reading {{ $labels.topic }}"
        description: >-
          Group {{ $labels.consumergroup }} has stopped committing in {{ $labels.topic }}. At least {{ $value | humanize }} messages are
          waiting in its worst partition.
      - alert: KafkaConsumerPartitionStuck
        profile: core
        severity: warning
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        expr: >-
          max by (cluster, consumergroup, topic, partition) (kafka:group_partition:overdue)
          unless on (cluster, consumergroup, topic, partition) kafka:group_partition:moved
          and on (cluster, consumergroup, topic) kafka:group_partition:moved [[ with_this_severity ]]
        for: 10m
        summary: "{{ $labels.consumergroup }} is stuck in partition {{ $labels.partition }} of {{ $labels.topic }}"
        description: >-
          Group {{ $labels.consumergroup }} has stopped committing in partition {{ $labels.partition }} of {{ $labels.topic }}, while it
          advances in other partitions. At least {{ $value | humanize }} messages are waiting.
      - alert: KafkaConsumerBlockedByTransaction
        profile: core
        severity: critical
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        # The lag that no other alert counts: the group has read everything before a transaction that has been open for 15 minutes.
        expr: >-
          sum by (cluster, consumergroup, topic) (last_over_time(kafka:group_partition:lag[5m]) > [[ lag_ignored ]]
          and kafka:group_partition:blocked
          and on (cluster, topic, partition)
          kafka:topic_partition:last_stable == last_over_time(kafka:topic_partition:last_stable[5m] offset 15m))
          unless kafka:consumer:pausing [[ with_this_severity ]]
        for: 5m
        summary: "An open transaction blocks {{ $labels.consumergroup }} in {{ $labels.topic }}"
        description: >-
          Group {{ $labels.consumergroup }} cannot read {{ $value | humanize }} messages of {{ $labels.topic }}, because a producer's
          transaction has been open for more than 15 minutes.
      - alert: KafkaConsumerGroupEmpty
        profile: full
        severity: warning
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        # A group may read without visible members, so the alert also requires that nothing is consumed.
        expr: >-
          sum by (cluster, consumergroup) (kafka:consumer:backlog unless kafka:consumer:pausing [[ with_this_severity ]])
          and kafka:group:has_members == 0
          unless on (cluster, consumergroup) kafka:consumer:advanced5m
        for: 15m
        summary: "{{ $labels.consumergroup }} has no members"
        description: >-
          Group {{ $labels.consumergroup }} of {{ $labels.cluster }} has no members. {{ $value | humanize }} messages are waiting.
      - alert: KafkaConsumerNearDataLoss
        profile: core
        severity: critical
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        expr: kafka:consumer:backlog_headroom:ratio < [[ retention_headroom ]] [[ with_this_severity ]]
        for: 10m
        summary: "{{ $labels.consumergroup }} is about to lose messages of {{ $labels.topic }}"
        description: >-
          Group {{ $labels.consumergroup }} is only {{ $value | humanizePercentage }} of the way from the oldest to the newest message of
          {{ $labels.topic }}. Retention is about to delete messages it has not read.
      - alert: KafkaConsumerLostData
        profile: full
        severity: critical
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        expr: kafka:consumer:backlog_headroom:ratio < 0 [[ with_this_severity ]]
        for: 5m
        summary: "{{ $labels.consumergroup }} has lost messages of {{ $labels.topic }}"
        description: >-
          Messages in {{ $labels.topic }} were deleted before group {{ $labels.consumergroup }} had read them. The group's position is
          {{ $value | humanizePercentage }}, where 0 % is the oldest remaining message.
      - alert: KafkaConsumerBeyondEnd
        profile: core
        severity: warning
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        # danielqsj's exporter reads the head before the commit, so a fast group is ahead of it at every scrape, but never of the next one.
        expr: >-
          count by (cluster, consumergroup, topic) (min_over_time(kafka:group_partition:committed[3m])
          > on (cluster, topic, partition) group_left () max_over_time(kafka:topic_partition:head[3m])
          unless on (cluster, topic, partition) kafka:topic_partition:last_stable) [[ with_this_severity ]]
        for: 15m
        summary: "{{ $labels.consumergroup }} has committed beyond the end of {{ $labels.topic }}"
        description: >-
          In {{ $value }} partitions of {{ $labels.topic }}, the offset of group {{ $labels.consumergroup }} is beyond the end of the log. The
          group may skip messages, and its lag is unknown.
      - alert: KafkaConsumerUncommittedPartitions
        profile: full
        severity: info
        each: severity
        since: "3.9"
        dashboard: kafka-consumers
        expr: last_over_time(kafka:group_topic:uncommitted_partitions[5m]) > 0 [[ with_this_severity ]]
        for: 1h
        summary: "{{ $labels.consumergroup }} has never committed in some partitions of {{ $labels.topic }}"
        description: >-
          Group {{ $labels.consumergroup }} has no committed offset in {{ $value }} partitions of {{ $labels.topic }}: their lag is unknown.
      - alert: KafkaTopicTrafficStopped
        profile: full
        needs: watched_topics
        severity: warning
        since: "3.9"
        dashboard: kafka-topics
        expr: >-
          last_over_time(kafka:topic:messages_in:rate5m{topic=~"[[ watched_topics ]]"}[5m]) == 0
          and last_over_time(kafka:topic:messages_in:rate5m[5m] offset 1h) > [[ watched_rate ]]
          and last_over_time(kafka:topic:messages_in:rate5m[5m] offset 1d) > [[ watched_rate ]]
        for: 15m
        summary: "{{ $labels.topic }} receives no messages"
        description: >-
          {{ $labels.topic }} of {{ $labels.cluster }} receives {{ $value }} messages per second; an hour ago and a day ago it received more
          than [[ watched_rate ]].
      - alert: KafkaGroupCoordinatorPartitionsFailed
        profile: full
        severity: critical
        since: "4.0"
        dashboard: kafka-consumers
        expr: sum by (cluster, instance) (kafka_server_groupcoordinatormetrics_num_partitions{state="failed"}) > 0
        for: 5m
        summary: "{{ $labels.instance }} cannot coordinate its consumer groups"
        description: >-
          {{ $value }} partitions of __consumer_offsets failed to load on {{ $labels.instance }}. Their groups cannot join or commit.
      - alert: KafkaRebalanceStorm
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-consumers
        expr: >-
          sum by (cluster) (increase(kafka_server_groupcoordinatormetrics_group_completed_rebalance_total[1h])
          + (increase(kafka_server_groupcoordinatormetrics_consumer_group_rebalance_total[1h])
          or increase(kafka_server_groupcoordinatormetrics_group_completed_rebalance_total[1h]) * 0)) > [[ rebalances ]]
        for: 30m
        summary: "Consumer groups of {{ $labels.cluster }} keep rebalancing"
        description: >-
          The groups of {{ $labels.cluster }} have rebalanced {{ $value | humanize }} times within an hour. Groups with the classic protocol read
          nothing while they rebalance.
