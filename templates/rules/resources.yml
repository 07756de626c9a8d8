---
# Whether each process has enough resources: threads, queues, latency, memory.
thresholds:
  handler_idle: {default: 0.3, unit: ratio, says: fraction of time that the request handlers are idle (warning)}
  handler_idle_critical: {default: 0.1, unit: ratio, says: fraction of time that the request handlers are idle (critical)}
  network_idle: {default: 0.3, unit: ratio, says: fraction of time that the network threads are idle}
  acceptor_blocked: {default: 0.1, unit: ratio, says: share of time that new connections are kept waiting}
  request_queue: {default: 250, unit: requests, says: requests waiting for a handler; Kafka's limit is 500}
  produce_latency_ms: {default: 1000, unit: milliseconds, says: "time to answer a produce request (99th percentile)"}
  request_errors: {default: 0.05, unit: ratio, says: share of requests that fail}
  throttle_ms: {default: 100, unit: milliseconds, says: "how long a quota delays a request"}
  open_files: {default: 0.8, unit: ratio, says: share of the file descriptors in use}
  flush_ms: {default: 1000, unit: milliseconds, says: "time to flush a log to disk (99th percentile)"}
  flush_write_ms: {default: 50, unit: milliseconds, says: average duration of a write below which slow flushes are ignored}
  heap_used: {default: 0.9, unit: ratio, says: share of the heap in use}
  gc_time: {default: 0.1, unit: ratio, says: share of time spent in garbage collection}
groups:
  - name: kafka_resources
    rules:
      # The counter holds idle nanoseconds, averaged over the threads. Before 4.2, a combined node also counts its controller's threads and
      # reaches 2 (KAFKA-19606): its alerts fire late.
      - record: kafka:broker:request_handler_idle:ratio5m
        expr: >-
          clamp_max(sum by (cluster, instance, role, node_id)
          (rate(kafka_server_kafkarequesthandlerpool_requesthandleravgidle_nanoseconds_total[5m])) / 1e9, 1)
      - record: kafka:node:gc_time:ratio5m
        expr: sum by (cluster, instance, role, node_id) (rate(jvm_gc_collection_seconds_sum{job="kafka"}[5m]))
      # Of other requests, only the denials are exported, so their share is not known.
      - record: kafka:request:error:ratio5m
        expr: >-
          sum by (cluster, request) (rate(kafka_network_requestmetrics_errors_total{request=~"Produce|Fetch.*", error!="NONE"}[5m]))
          / sum by (cluster, request) (rate(kafka_network_requestmetrics_errors_total[5m]))
      # The agent reads mean and count a moment apart, so the sum can fall slightly: use delta(), because rate() would see a reset.
      - record: kafka:request_phase:milliseconds
        expr: >-
          label_replace({__name__=~".+_requestmetrics_[a-z]+timems_mean"}, "phase", "$1", "__name__", ".+_([a-z]+)timems_mean")
          * ignoring (phase) group_left () kafka_network_requestmetrics_totaltimems_count
      # Recorded too, so that its samples have the same timestamps as those of the sum.
      - record: kafka:request:answered
        expr: kafka_network_requestmetrics_totaltimems_count and kafka_network_requestmetrics_totaltimems_mean

      - alert: KafkaRequestHandlersSaturated
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka:broker:request_handler_idle:ratio5m < [[ handler_idle ]]
        for: 15m
        keep_firing_for: 5m
        summary: "The request handlers of {{ $labels.instance }} are busy"
        description: >-
          The request handlers of {{ $labels.instance }} are idle only {{ $value | humanizePercentage }} of the time (threshold:
          [[ percent handler_idle ]]).
      - alert: KafkaRequestHandlersExhausted
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka:broker:request_handler_idle:ratio5m < [[ handler_idle_critical ]]
        for: 5m
        keep_firing_for: 5m
        summary: "{{ $labels.instance }} cannot keep up with requests"
        description: >-
          The request handlers of {{ $labels.instance }} are idle only {{ $value | humanizePercentage }} of the time. Clients and followers wait.
      - alert: KafkaNetworkThreadsSaturated
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka_network_socketserver_networkprocessoravgidle_percent < [[ network_idle ]]
        for: 15m
        keep_firing_for: 5m
        summary: "The network threads of {{ $labels.instance }} are busy"
        description: >-
          The network threads of {{ $labels.instance }} are idle only {{ $value | humanizePercentage }} of the time.
      - alert: KafkaAcceptorBlocked
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka_network_acceptor_acceptorblocked_percent > [[ acceptor_blocked ]]
        for: 10m
        summary: "New connections to {{ $labels.instance }} are waiting"
        description: >-
          Listener {{ $labels.listener }} of {{ $labels.instance }} blocks new connections {{ $value | humanizePercentage }} of the time.
      - alert: KafkaRequestQueueFilling
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka_network_requestchannel_requestqueuesize > [[ request_queue ]]
        for: 5m
        summary: "Requests are queueing on {{ $labels.instance }}"
        description: >-
          {{ $value }} requests are waiting for a request handler on {{ $labels.instance }}.
      - alert: KafkaProduceLatencyHigh
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka_network_requestmetrics_totaltimems{request="Produce", quantile="0.99"} > [[ produce_latency_ms ]]
        for: 10m
        keep_firing_for: 5m
        summary: "{{ $labels.instance }} is slow to accept messages"
        description: >-
          {{ $labels.instance }} takes {{ $value | humanize }} ms (99th percentile) to answer produce requests.
      - alert: KafkaRequestErrors
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka:request:error:ratio5m > [[ request_errors ]]
        for: 15m
        summary: "Many {{ $labels.request }} requests to {{ $labels.cluster }} are failing"
        description: >-
          {{ $value | humanizePercentage }} of the {{ $labels.request }} requests to {{ $labels.cluster }} fail.
      - alert: KafkaFailedProduceRequests
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: sum by (cluster, instance) (rate(kafka_server_brokertopicmetrics_failedproducerequests_total{topic=""}[5m])) > 0
        # Longer than KafkaTopicWritesRejected, which names the topic and hides this alert.
        for: 20m
        summary: "Produce requests are failing on {{ $labels.instance }}"
        description: >-
          {{ $value | humanize }} produce requests per second fail on {{ $labels.instance }}.
      - alert: KafkaClientsThrottled
        profile: core
        severity: info
        since: "3.9"
        dashboard: kafka-brokers
        # The second metric names no client. It is for brokers whose JMX rules do not export the first.
        expr: >-
          kafka_server_quota_throttle_time_ms > [[ throttle_ms ]]
          or kafka_network_requestmetrics_throttletimems{quantile="0.99"} > [[ throttle_ms ]]
          unless on (cluster, instance) kafka_server_quota_throttle_time_ms > 0
        for: 15m
        summary: '{{ $labels.instance }} is throttling {{ or $labels.user $labels.client_id "clients" }}'
        description: >-
          Quotas delay {{ or $labels.request $labels.quota }} requests{{ with $labels.user }} of user {{ . }}{{ end }}
          {{- with $labels.client_id }} from client {{ . }}{{ end }} on {{ $labels.instance }} by {{ $value | humanize }} ms.
      - alert: KafkaFileDescriptorsHigh
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: process_open_fds{job="kafka"} / process_max_fds{job="kafka"} > [[ open_files ]]
        for: 10m
        summary: "{{ $labels.instance }} is running out of file descriptors"
        description: >-
          Kafka on {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors. When none is left, it stops.
      - alert: KafkaFlushSlow
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        # Kafka times the flush of a whole segment, which takes seconds even on a healthy disk. So single writes must be slow too.
        expr: >-
          kafka_log_logflushstats_logflushrateandtimems{quantile="0.99"} > [[ flush_ms ]] and on (cluster, instance)
          rate(node_disk_write_time_seconds_total[5m]) / (rate(node_disk_writes_completed_total[5m]) > 0) * 1000 > [[ flush_write_ms ]]
        for: 15m
        keep_firing_for: 10m
        summary: "Disks of {{ $labels.instance }} are slow to flush"
        description: >-
          A flush on {{ $labels.instance }} takes {{ $value | humanize }} ms (99th percentile).
      - alert: KafkaJvmHeapHigh
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: >-
          jvm_memory_used_bytes{job="kafka", area="heap"} / (jvm_memory_max_bytes{job="kafka", area="heap"} > 0) > [[ heap_used ]]
        for: 15m
        summary: "The heap of {{ $labels.instance }} is almost full"
        description: >-
          {{ $value | humanizePercentage }} of the heap of {{ $labels.instance }} is in use, and garbage collection has not freed enough for 15
          minutes.
      - alert: KafkaJvmGcTimeHigh
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-brokers
        expr: kafka:node:gc_time:ratio5m > [[ gc_time ]]
        for: 10m
        keep_firing_for: 5m
        summary: "{{ $labels.instance }} spends too much time in garbage collection"
        description: >-
          {{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time in garbage collection.
      - alert: KafkaJvmDeadlock
        profile: full
        severity: critical
        since: "3.9"
        dashboard: kafka-brokers
        expr: jvm_threads_deadlocked{job="kafka"} > 0
        for: 2m
        summary: "Threads of {{ $labels.instance }} are deadlocked"
        description: >-
          {{ $value }} threads of Kafka on {{ $labels.instance }} are deadlocked. Only a restart resolves this.
