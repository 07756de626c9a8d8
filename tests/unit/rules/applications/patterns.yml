---
# Healthy applications, each with its real faults. tools/rules/application_series.py explains the keys; times are minutes, and the default is a
# group with one member that keeps up with 100 messages a second for 70 minutes. A fault changes some keys.
#
# `fires` lists every alert that fires at some time, without the prefix KafkaConsumer. No other critical alert may even be pending.
# `stalled_at` is the minute in which KafkaConsumerStalled begins to fire, give or take one.
Streams with a repartition topic:
  topic: app-counts-repartition
  commits_every: 0.5
  purged: true
  faults:
    hangs:
      stops: 30
      stalled_at: 50
      fires: &stalled {Stalled: critical, Behind15m: warning, LagHigh: warning, LagGrowing: warning}
    # Restoring a changelog is no progress in the input.
    restores its state for half an hour: {stops: 30, resumes: 58, rate: 20, fires: &few {Stalled: critical, Behind15m: warning}}
Streams that restores its state for ten minutes:
  stops: 30
  resumes: 40
A streams group without visible members:
  topic: app-counts-repartition
  members: 0
  commits_every: 0.5
  purged: true
  faults:
    hangs: {stops: 30, rate: 20, stalled_at: 50, fires: &gone {Stalled: critical, Behind15m: warning, GroupEmpty: warning}}
Exactly-once with an idle and a busy partition:
  partitions: [{rate: 0, tail: 1}, {transactions_take: 0.1}]
  faults:
    meets a poison message:
      partitions: [{rate: 20, stops: 30}, {}]
      fires: {Behind15m: warning, PartitionStuck: warning, LagGrowing: warning}
Overlapping transactions on a topic that goes quiet:
  tail: 2
  writes_until: 20
  faults:
    hangs before the end: {stops: 19, fires: *few}
An aborted transaction at the end:
  tail: 10
  writes_until: 20
  faults:
    leaves one message more: {tail: 11, stalled_at: 40, fires: *few}
A marker that is followed by a burst:
  tail: 1
  writes_until: 20
  writes_again: 51
  commits_every: 10
Many idle partitions without visible members:
  members: 0
  partitions: [{tail: 8}, {tail: 8}, {tail: 8}]
  writes_until: 20
Transactions that take ten minutes:
  transactions_take: 10
  faults:
    a transaction hangs: {transaction_hangs: 30.3, fires: &blocked {KafkaHangingTransactions: warning, BlockedByTransaction: critical}}
    a transaction hangs in one partition:
      partitions: [{transaction_hangs: 30.3}, {}]
      fires: *blocked
    the consumer hangs: {stops: 31, fires: *stalled}
    a consumer hangs behind a hanging transaction:
      transaction_hangs: 10.3
      read_uncommitted: true
      stops: 30
      rate: 20
      fires: {KafkaHangingTransactions: warning, Stalled: critical, Behind15m: warning}
A compacted topic:
  compacted: true
  rate: 20
  commits_every: 1
  faults:
    hangs: {stops: 30, stalled_at: 49, fires: *few}
A topic with a retention of five minutes:
  retention: 5
  commits_every: 10
  rate: 20
  faults:
    hangs: {stops: 31, fires: &lost {Stalled: critical, Behind15m: warning, NearDataLoss: critical, LostData: critical}}
    is overtaken again and again: {commits_every: 1, slows: 20, resets: true, fires: {NearDataLoss: critical, LostData: critical}}
A topic whose records are deleted once they are read:
  purged: true
  commits_every: 10
  rate: 20
A topic with a retention of half an hour:
  retention: 30
  rate: 20
  faults:
    reads too slowly: {slows: 23, fires: {Behind15m: warning, NearDataLoss: critical, LostData: critical}, minutes: 75}
An hourly job:
  members: 0
  commits_every: 60
  runs_for: 10
  minutes: 200
  policies: [{group: app, max_pause: 90m}]
  faults:
    runs only once:
      stops: 10.4
      stalled_at: 106
      fires: {Stalled: critical, Behind15m: warning, LagHigh: warning, LagGrowing: warning, GroupEmpty: warning}
    skips one partition:
      rate: 5
      partitions: [{stops: 10.4}, {}]
      fires: {Behind15m: warning, PartitionStuck: warning, GroupEmpty: warning, LagGrowing: warning}
    pauses for longer than the retention: {retention: 30, fires: {NearDataLoss: critical, LostData: critical}}
Flink with a checkpoint every half hour:
  members: 0
  commits_every: 30
  minutes: 130
  rate: 20
  policies: [{group: "app|other", topic: "ord.*", max_pause: 40m}]
  faults:
    crashes: {stops: 31, rate: 5, stalled_at: 78, fires: *gone}
Manual assignment with a commit every ten minutes:
  members: 0
  commits_every: 10
  faults:
    crashes: {stops: 31, rate: 20, stalled_at: 51, fires: *gone}
A group of the new protocol:
  members: 0
  faults:
    crashes: {stops: 30, rate: 20, stalled_at: 50, fires: *gone}
A Connect sink:
  commits_every: 1
  faults:
    reads too slowly: {slows: 30, fires: {Behind15m: warning, LagHigh: warning, LagGrowing: warning}}
    fails soon after its start: {stops: 3, rate: 10, fires: *few}
A group that read a few messages and left:
  rate: 10
  stops: 3
  leaves: 3
  retention: 30
  fires: &abandoned {Stalled: warning, Behind15m: warning, GroupEmpty: warning, NearDataLoss: warning, LostData: warning}
  faults:
    is declared critical:
      policies: [{group: app, severity: critical}]
      fires: {Stalled: critical, Behind15m: warning, GroupEmpty: warning, NearDataLoss: critical, LostData: critical}
    has read for a quarter of an hour:
      stops: 15
      leaves: 15
      fires: {Stalled: critical, Behind15m: warning, GroupEmpty: warning, NearDataLoss: critical, LostData: critical}
A group that was abandoned long ago:
  rate: 1
  members: 0
  stops: -990
  fires: *abandoned
A topic that a group no longer reads:
  rate: 1
  stops: -500
  fires: {Stalled: warning, Behind15m: warning}
Spark, which commits nothing:
  kind: uncommitted
A group that MirrorMaker translates:
  members: 0
  tail: 100
  writes_until: 20
  policies: [{group: app, ignore: true}]
  faults:
    is ignored in another topic only: {policies: [{group: app, topic: order, ignore: true}], fires: *gone}
    is not the one that is ignored: {policies: [{group: ap, ignore: true}], fires: *gone}
A group that matters less:
  rate: 20
  retention: 20
  policies: [{group: app, severity: warning}]
  faults:
    hangs: {stops: 30, fires: {Stalled: warning, Behind15m: warning, NearDataLoss: warning, LostData: warning}}
    hangs, and is only of interest:
      stops: 30
      policies: [{group: app, severity: info}]
      fires: {Stalled: info, Behind15m: info, NearDataLoss: info, LostData: info}
    hangs, and an earlier policy applies:
      stops: 30
      policies: [{group: app, topic: other, ignore: true}, {group: app, severity: critical}, {group: .*, max_pause: 2h}]
      fires: *lost
A topic that is created again:
  recreated: 30
  faults:
    gets an old offset: {keeps_offset: true, fires: {BeyondEnd: warning}}
A share group:
  kind: share
  faults:
    hangs: {stops: 30, stalled_at: 50, fires: *stalled}
A share group whose probe has stopped:
  kind: share
  probe_stops: 30
A client within its quota:
  rate: 20
  faults:
    is throttled: {throttled_from: 25, slows: 25, fires: {KafkaClientsThrottled: info, Behind15m: warning}}
