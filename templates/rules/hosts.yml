---
# Network, disks, memory and clocks of the hosts. `kafka_log_dir_info` (docs/metrics.md) identifies Kafka's mounts.
thresholds:
  network_used: {default: 0.5, unit: ratio, says: utilisation of a network link (warning)}
  network_used_critical: {default: 0.8, unit: ratio, says: utilisation of a network link (critical)}
  network_errors: {default: 1, unit: errors per second, says: errors of a network device}
  log_dir_free: {default: 0.2, unit: ratio, says: fraction of a log directory's filesystem that is free (warning)}
  log_dir_free_critical: {default: 0.1, unit: ratio, says: fraction of a log directory's filesystem that is free (critical)}
  log_dir_fill_free: {default: 0.4, unit: ratio, says: fraction of free space above which the forecast is ignored}
  log_dir_inodes: {default: 0.1, unit: ratio, says: fraction of a log directory's inodes that are free}
  log_dir_spread: {default: 0.3, unit: ratio, says: difference in the fraction of free space between the log directories of one host}
  disk_busy: {default: 0.9, unit: ratio, says: share of time that a disk is busy}
  disk_write_ms: {default: 50, unit: milliseconds, says: average duration of a write}
  io_waiting: {default: 0.4, unit: ratio, says: share of time that processes wait for a disk}
  cpu_used: {default: 0.8, unit: ratio, says: share of the CPUs in use}
  memory_available: {default: 0.1, unit: ratio, says: share of memory that is available}
  page_cache: {default: 0.25, unit: ratio, says: share of memory used by the page cache}
  swap_pages: {default: 10, unit: pages per second, says: pages swapped in and out}
  clock_offset_ms: {default: 50, unit: milliseconds, says: offset from the time server that ntpd or systemd-timesyncd reports}
  clock_difference_seconds: {default: 2, unit: seconds, says: difference between a host's clock and those of most other hosts}
groups:
  - name: kafka_hosts
    rules:
      # The busier direction of each device, as a share of its speed: links are full duplex.
      - record: kafka:host:network_utilisation:ratio5m
        expr: >-
          max by (cluster, instance, device) (
          label_replace(rate(node_network_receive_bytes_total{device!~"lo|veth.*|docker.*|br-.*"}[5m]), "direction", "in", "", "")
          or label_replace(rate(node_network_transmit_bytes_total{device!~"lo|veth.*|docker.*|br-.*"}[5m]), "direction", "out", "", ""))
          / on (cluster, instance, device)
          max by (cluster, instance, device) (kafka_host_network_speed_bytes or node_network_speed_bytes > 0)
      - record: kafka:log_dir:free:ratio
        expr: >-
          max by (cluster, instance, mountpoint) (node_filesystem_avail_bytes / node_filesystem_size_bytes)
          and on (cluster, instance, mountpoint) kafka_log_dir_info
      - record: kafka:log_dir:size_bytes
        expr: >-
          max by (cluster, instance, mountpoint) (node_filesystem_size_bytes)
          and on (cluster, instance, mountpoint) kafka_log_dir_info
      - record: kafka:log_dir:avail_bytes
        expr: >-
          max by (cluster, instance, mountpoint) (node_filesystem_avail_bytes)
          and on (cluster, instance, mountpoint) kafka_log_dir_info
      # Absent where the free space does not shrink.
      - record: kafka:log_dir:seconds_to_full
        expr: kafka:log_dir:avail_bytes / -(deriv(kafka:log_dir:avail_bytes[6h]) < 0)
      - record: kafka:host:cpu_used:ratio5m
        expr: 1 - avg by (cluster, instance) (rate(node_cpu_seconds_total{mode="idle"}[5m]))
      - record: kafka:host:memory_available:ratio
        expr: max by (cluster, instance) (node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes)
      # How far a clock is at least ahead of that of Prometheus, or behind it. A sample has the time at which its scrape began, and the
      # host may read its clock as late as the end of the scrape.
      - record: kafka:host:clock_ahead_of_prometheus:seconds
        expr: >-
          node_time_seconds{job="node"} - timestamp(node_time_seconds{job="node"}) - scrape_duration_seconds{job="node"} > 0
          or clamp_max(node_time_seconds{job="node"} - timestamp(node_time_seconds{job="node"}), 0)
      # The clock of Prometheus may be the wrong one, so from three hosts on, the median is the reference.
      - record: kafka:host:clock_offset:seconds
        expr: >-
          kafka:host:clock_ahead_of_prometheus:seconds - on () group_left ()
          (quantile(0.5, kafka:host:clock_ahead_of_prometheus:seconds) and count(kafka:host:clock_ahead_of_prometheus:seconds) > 2)
          or kafka:host:clock_ahead_of_prometheus:seconds

      - alert: KafkaHostNetworkAboveHalf
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: kafka:host:network_utilisation:ratio5m > [[ network_used ]]
        for: 15m
        keep_firing_for: 5m
        summary: "The network of {{ $labels.instance }} has too little spare capacity"
        description: >-
          {{ $labels.device }} of {{ $labels.instance }} runs at {{ $value | humanizePercentage }} of its speed. Above [[ percent network_used ]],
          too little bandwidth is left for replication if a broker fails.
      - alert: KafkaHostNetworkSaturated
        profile: full
        severity: critical
        since: "3.9"
        dashboard: kafka-hosts
        expr: kafka:host:network_utilisation:ratio5m > [[ network_used_critical ]]
        for: 5m
        keep_firing_for: 5m
        summary: "The network of {{ $labels.instance }} is saturated"
        description: >-
          {{ $labels.device }} of {{ $labels.instance }} runs at {{ $value | humanizePercentage }} of its speed.
      - alert: KafkaHostNetworkSpeedUnknown
        profile: full
        severity: info
        since: "3.9"
        dashboard: kafka-hosts
        expr: >-
          max by (cluster, instance, device) (node_network_up{cluster!="", device!~"lo|veth.*|docker.*|br-.*"} == 1)
          unless on (cluster, instance, device) (kafka_host_network_speed_bytes or node_network_speed_bytes > 0)
        for: 1h
        summary: "The network speed of {{ $labels.instance }} is unknown"
        description: >-
          {{ $value }} network device of {{ $labels.instance }}, {{ $labels.device }}, reports no speed, so its utilisation is unknown.
      - alert: KafkaHostNetworkErrors
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: >-
          rate(node_network_receive_errs_total[5m]) + rate(node_network_transmit_errs_total[5m]) > [[ network_errors ]]
        for: 15m
        summary: "{{ $labels.instance }} has network errors"
        description: >-
          {{ $labels.device }} of {{ $labels.instance }} reports {{ $value | humanize }} errors per second.
      - alert: KafkaLogDirSpaceLow
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: kafka:log_dir:free:ratio < [[ log_dir_free ]]
        for: 10m
        summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} is running out of space"
        description: >-
          The data filesystem {{ $labels.mountpoint }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} free.
      - alert: KafkaLogDirSpaceCritical
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-hosts
        expr: kafka:log_dir:free:ratio < [[ log_dir_free_critical ]]
        for: 5m
        summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} is nearly full"
        description: >-
          {{ $labels.mountpoint }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} free. When it is full, the broker stops.
      # From the probe (docs/metrics.md), whose last value bridges the gap while another broker takes it over.
      - alert: KafkaDiskBrakeOn
        profile: core
        severity: critical
        since: "3.9"
        dashboard: kafka-hosts
        expr: max by (cluster) (last_over_time(kafka_disk_brake_holders[2m])) > 0
        summary: "Applications can hardly write to {{ $labels.cluster }}"
        description: >-
          The brake limits each producer of {{ $labels.cluster }} to 16 KiB per second and broker, because disks are nearly full. It has
          {{ $value }} holders.
      - alert: KafkaLogDirFillsIn24h
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        # Also requires that little space is free, so that the sawtooth pattern of retention pages no one.
        expr: >-
          predict_linear(kafka:log_dir:free:ratio[6h], [[ seconds 24h ]]) < 0
          and kafka:log_dir:free:ratio < [[ log_dir_fill_free ]]
        for: 1h
        summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} will be full within a day"
        description: >-
          At the rate of the last 6 hours, {{ $labels.mountpoint }} on {{ $labels.instance }} will be full within 24 hours. The forecast for its
          free space in 24 hours is {{ $value | humanizePercentage }}.
      - alert: KafkaLogDirReadOnly
        profile: full
        severity: critical
        since: "3.9"
        dashboard: kafka-hosts
        expr: max by (cluster, instance, mountpoint) (node_filesystem_readonly) == 1 and on (cluster, instance, mountpoint) kafka_log_dir_info
        for: 1m
        summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} is read-only"
        description: >-
          {{ $value }} data filesystem on {{ $labels.instance }}, {{ $labels.mountpoint }}, is mounted read-only. This usually follows a disk
          error.
      - alert: KafkaLogDirInodesLow
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: >-
          max by (cluster, instance, mountpoint) (node_filesystem_files_free / (node_filesystem_files > 0)) < [[ log_dir_inodes ]]
          and on (cluster, instance, mountpoint) kafka_log_dir_info
        for: 15m
        summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} is running out of inodes"
        description: >-
          {{ $labels.mountpoint }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} of its inodes free.
      - alert: KafkaLogDirSkew
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-balance
        expr: >-
          max by (cluster, instance) (kafka:log_dir:free:ratio) - min by (cluster, instance) (kafka:log_dir:free:ratio) > [[ log_dir_spread ]]
        for: 6h
        summary: "The disks of {{ $labels.instance }} are filling unevenly"
        description: >-
          The free space of the log directories on {{ $labels.instance }} differs by {{ $value | humanizePercentage }}.
      - alert: KafkaHostDiskIoSaturated
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: rate(node_disk_io_time_seconds_total[5m]) > [[ disk_busy ]]
        for: 15m
        keep_firing_for: 10m
        summary: "A disk of {{ $labels.instance }} is always busy"
        description: >-
          {{ $labels.device }} of {{ $labels.instance }} is busy {{ $value | humanizePercentage }} of the time.
      - alert: KafkaHostDiskLatencyHigh
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: >-
          rate(node_disk_write_time_seconds_total[5m]) / (rate(node_disk_writes_completed_total[5m]) > 0) * 1000 > [[ disk_write_ms ]]
        for: 15m
        keep_firing_for: 10m
        summary: "Writes to a disk of {{ $labels.instance }} are slow"
        description: >-
          A write to {{ $labels.device }} of {{ $labels.instance }} takes {{ $value | humanize }} ms on average.
      - alert: KafkaHostIoPressure
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: rate(node_pressure_io_waiting_seconds_total[5m]) > [[ io_waiting ]]
        for: 15m
        summary: "Processes on {{ $labels.instance }} are waiting for disks"
        description: >-
          Processes on {{ $labels.instance }} wait for a disk {{ $value | humanizePercentage }} of the time.
      - alert: KafkaHostCpuHigh
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: kafka:host:cpu_used:ratio5m > [[ cpu_used ]]
        for: 15m
        summary: "The CPUs of {{ $labels.instance }} are busy"
        description: >-
          {{ $value | humanizePercentage }} of the CPU time of {{ $labels.instance }} is used.
      - alert: KafkaHostMemoryLow
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: kafka:host:memory_available:ratio < [[ memory_available ]]
        for: 10m
        summary: "{{ $labels.instance }} is running out of memory"
        description: >-
          {{ $value | humanizePercentage }} of the memory of {{ $labels.instance }} is available. When it runs out, the kernel kills the largest
          process, which is Kafka.
      - alert: KafkaHostPageCacheSmall
        profile: full
        severity: info
        since: "3.9"
        dashboard: kafka-hosts
        expr: >-
          max by (cluster, instance) ((node_memory_Cached_bytes{role=~"broker|combined"} + node_memory_Buffers_bytes) / node_memory_MemTotal_bytes)
          < [[ page_cache ]]
        for: 1h
        summary: "{{ $labels.instance }} has little memory for the page cache"
        description: >-
          The page cache of {{ $labels.instance }} is {{ $value | humanizePercentage }} of its memory; consumers read from disk instead.
      - alert: KafkaHostSwapping
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        expr: rate(node_vmstat_pswpin[5m]) + rate(node_vmstat_pswpout[5m]) > [[ swap_pages ]]
        for: 10m
        summary: "{{ $labels.instance }} is swapping"
        description: >-
          {{ $labels.instance }} swaps {{ $value | humanize }} pages per second. JVM pauses get longer.
      - alert: KafkaHostOomKill
        profile: full
        severity: critical
        since: "3.9"
        dashboard: kafka-hosts
        expr: increase(node_vmstat_oom_kill[10m]) > 0
        keep_firing_for: 10m
        summary: "The kernel killed a process on {{ $labels.instance }}: out of memory"
        description: >-
          The kernel of {{ $labels.instance }} killed {{ $value | humanize }} processes within 10 minutes because memory ran out.
      - alert: KafkaHostClockSkew
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        # chrony leaves the kernel's offset at 0, and adds what it has yet to correct to the estimated error. Only a single host needs that
        # estimate. It counts if it was small before, because it is also large on a host that has never had a time server.
        expr: >-
          abs(kafka:host:clock_offset:seconds) > [[ clock_difference_seconds ]]
          or abs(node_timex_offset_seconds) > [[ clock_offset_ms ]] / 1000
          or (node_timex_estimated_error_seconds > [[ clock_difference_seconds ]]
          and min_over_time(node_timex_estimated_error_seconds[1d]) <= [[ clock_difference_seconds ]]
          unless on () count(node_time_seconds) > 1)
        for: 10m
        summary: "The clock of {{ $labels.instance }} is off"
        description: >-
          The clock of {{ $labels.instance }} differs from the other hosts or from its time server by {{ $value | humanizeDuration }}.
      - alert: KafkaHostClockNotSynchronised
        profile: full
        severity: warning
        since: "3.9"
        dashboard: kafka-hosts
        # Without rtcsync, chrony never sets the status, but it keeps the maximum error below the kernel's limit of 16 s.
        expr: min_over_time(node_timex_sync_status{cluster!=""}[5m]) == 0 unless node_timex_maxerror_seconds < 16
        for: 1h
        summary: "The clock of {{ $labels.instance }} is not synchronised"
        description: >-
          The kernel of {{ $labels.instance }} reports that its clock is not synchronised (status {{ $value }}).
