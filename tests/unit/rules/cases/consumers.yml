---
# Lag is what one exporter says; head and committed are offsets. ../applications/patterns.yml has whole applications.
KafkaConsumerBehind15m:
  labels: {cluster: a, consumergroup: g, topic: t, le: "900"}
  from: 15m
  settles: 17m
  series:
    kafka_topic_partition_current_offset{cluster="a", topic="t", partition="0"}: $head
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g", topic="t", partition="0"}: $committed
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="0"}: $lag
  # 16 and 14 minutes behind; 11 and 10 old messages.
  fires: [{head: 2000+100, committed: 400+100, lag: 1600}, {head: 1000, committed: 989, lag: 11}]
  quiet: [{head: 2000+100, committed: 600+100, lag: 1400}, {head: 1000, committed: 990, lag: 10}]
KafkaConsumerLagHigh:
  labels: {cluster: a, consumergroup: g, topic: t}
  series:
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="0"}: $lag
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="1"}: $other
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="2"}: -1
  fires: [{lag: 50001, other: 50000}, {lag: 99990, other: 11}]
  quiet: [{lag: 50000, other: 50000}, {lag: 99991, other: 10}]
KafkaConsumerLagGrowing:
  labels: {cluster: a, consumergroup: g, topic: t}
  from: 30m
  settles: 32m
  series:
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="0"}: $lag
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="1"}: $other
  # Half an hour apart at the time of the look (49 minutes): 1300 and 1060, and 1249 and 1060; 990 and 780 are too few; high and falling.
  # In the last case of each list, the second partition decides whether there are more than 1000.
  fires: [{lag: 908+8, other: 0}, {lag: 500x20 990+0.1x60, other: 11}]
  quiet: [{lag: 940+6, other: 0}, {lag: 647+7, other: 0}, {lag: 3000x30 9000-10x60, other: 0}, {lag: 500x20 991+0.1x60, other: 10}]
KafkaConsumerStalled:
  labels: {cluster: a, consumergroup: g, topic: t}
  # Consumes for 15 minutes, then no more.
  from: 30m
  series:
    kafka_topic_partition_current_offset{cluster="a", topic="t", partition="0"}: $head
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g", topic="t", partition="0"}: $committed
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="0"}: $lag
  fires: [{head: 161, committed: 0+10x15 150x40, lag: 11}]
  # Too little waits; it still consumes.
  quiet: [{head: 160, committed: 0+10x15 150x40, lag: 10}, {head: 900, committed: 0+10, lag: 500}]
KafkaConsumerPartitionStuck:
  labels: {cluster: a, consumergroup: g, topic: t, partition: "0"}
  from: 15m
  series:
    kafka_topic_partition_current_offset{cluster="a", topic="t", partition="0"}: $head
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g", topic="t", partition="0"}: $committed
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="0"}: $lag
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g", topic="t", partition="1"}: $other
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="1"}: 5
  fires: [{head: 111, committed: 100, lag: 11, other: 0+10}]
  quiet:
    - {head: 110, committed: 100, lag: 10, other: 0+10}
    - {head: 900, committed: 100+1, lag: 700, other: 0+10}
    - {head: 111, committed: 100, lag: 11, other: 50}
KafkaConsumerBlockedByTransaction:
  labels: {cluster: a, consumergroup: g, topic: t}
  from: 15m
  series:
    kafka_partition_last_stable_offset{cluster="a", instance="b1", topic="t", partition="0"}: $stable
    kafka_topic_partition_current_offset{cluster="a", topic="t", partition="0"}: $head
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g", topic="t", partition="0"}: $committed
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="0"}: $lag
  fires: [{stable: 100, head: 111, committed: 100, lag: 11}]
  # Nothing waits; the group has not reached the transaction; transactions end.
  quiet:
    - {stable: 100, head: 110, committed: 100, lag: 10}
    - {stable: 100, head: 111, committed: 89, lag: 22}
    - {stable: 100+1, head: 120+1, committed: 100+1, lag: 20}
KafkaConsumerGroupEmpty:
  labels: {cluster: a, consumergroup: g}
  from: 0s
  settles: 2m
  series:
    kafka_consumergroup_members{cluster="a", consumergroup="g"}: $members
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g", topic="t", partition="0"}: $committed
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="0"}: $lag
  fires: [{members: 0, committed: 100, lag: 11}]
  # The second is a group of the new protocol: it reads, and the exporter sees no members.
  quiet: [{members: 1, committed: 100, lag: 11}, {members: 0, committed: 0+10, lag: 11}, {members: 0, committed: 100, lag: 10}]
KafkaConsumerNearDataLoss:
  # The group has a member, and advances once.
  labels: {cluster: a, consumergroup: g, topic: t}
  from: 15m
  settles: 17m
  series:
    kafka_topic_partition_current_offset{cluster="a", topic="t", partition="0"}: $head
    kafka_topic_partition_oldest_offset{cluster="a", topic="t", partition="0"}: $oldest
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g", topic="t", partition="0"}: $committed
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="0"}: $lag
    kafka_consumergroup_members{cluster="a", consumergroup="g"}: 1
  fires: [{head: 2000, oldest: 1000, committed: 1089 1090x60, lag: 910}, {head: 1011, oldest: 1000, committed: 999 1000x60, lag: 11}]
  # The second topic has not lost anything yet; the last group has too little to read.
  quiet:
    - {head: 2000, oldest: 1000, committed: 1109 1110x60, lag: 890}
    - {head: 1000, oldest: 0, committed: 9 10x60, lag: 990}
    - {head: 1010, oldest: 1000, committed: 999 1000x60, lag: 10}
KafkaConsumerLostData:
  # The group has a member, and advances once.
  labels: {cluster: a, consumergroup: g, topic: t}
  from: 15m
  settles: 17m
  series:
    kafka_topic_partition_current_offset{cluster="a", topic="t", partition="0"}: $head
    kafka_topic_partition_oldest_offset{cluster="a", topic="t", partition="0"}: $oldest
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g", topic="t", partition="0"}: $committed
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="0"}: $lag
    kafka_consumergroup_members{cluster="a", consumergroup="g"}: 1
  fires: [{head: 1010, oldest: 1000, committed: 998 999x60, lag: 11}]
  quiet: [{head: 2000, oldest: 1000, committed: 999 1000x60, lag: 1000}, {head: 1009, oldest: 1000, committed: 998 999x60, lag: 10}]
KafkaConsumerBeyondEnd:
  labels: {cluster: a, consumergroup: g, topic: t}
  series:
    kafka_topic_partition_current_offset{cluster="a", topic="t", partition="0"}: $head
    kafka_consumergroup_current_offset{cluster="a", consumergroup="g", topic="t", partition="0"}: $committed
  fires: [{head: 100, committed: 101}]
  # The second group is read a moment after the head.
  quiet: [{head: 100, committed: 100}, {head: 100+600, committed: 105+600}]
KafkaConsumerUncommittedPartitions:
  labels: {cluster: a, consumergroup: g, topic: t}
  series:
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="0"}: $lag
    kafka_consumergroup_lag{cluster="a", consumergroup="g", topic="t", partition="1"}: 5
  fires: [{lag: -1}]
  quiet: [{lag: 0}]
KafkaTopicTrafficStopped:
  labels: {cluster: a, topic: orders}
  interval: 1m
  from: 1500m
  settles: 1516m
  series:
    kafka_brokers{cluster="a"}: 3
    # Messages a minute for 25 hours, then nothing.
    kafka_topic_partition_current_offset{cluster="a", topic="orders", partition="0"}: $orders
    kafka_topic_partition_current_offset{cluster="a", topic="other", partition="0"}: 0+630x1505 948150x60
  fires: [{orders: 0+630x1505 948150x60}]
  quiet: [{orders: 0+570x1505 857850x60}, {orders: 0+630}]
KafkaGroupCoordinatorPartitionsFailed:
  labels: {cluster: a, instance: b1}
  series:
    kafka_server_groupcoordinatormetrics_num_partitions{cluster="a", instance="b1", state="failed"}: $count
    kafka_server_groupcoordinatormetrics_num_partitions{cluster="a", instance="b1", state="active"}: 17
  fires: [{count: 1}]
  quiet: [{count: 0}]
KafkaRebalanceStorm:
  labels: {cluster: a}
  from: 50m
  settles: 61m
  series:
    kafka_server_groupcoordinatormetrics_group_completed_rebalance_total{cluster="a", instance="b1"}: $classic
    kafka_server_groupcoordinatormetrics_consumer_group_rebalance_total{cluster="a", instance="b1"}: $new
  # 3.9 has the first alone.
  fires: [{classic: 0+0.5, new: 0+0.53}, {classic: 0+1.03, new: null}]
  quiet: [{classic: 0+0.5, new: 0+0.47}, {classic: 0+0.97, new: null}]
