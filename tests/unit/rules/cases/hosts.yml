---
KafkaHostNetworkAboveHalf:
  labels: {cluster: a, instance: b1, device: eth0}
  from: 1m
  settles: 6m
  # Bytes a minute on a link of 1000 bytes a second. Both directions count apart; the inventory's speed wins.
  series:
    node_network_receive_bytes_total{job="node", cluster="a", instance="b1", device="eth0"}: $in
    node_network_transmit_bytes_total{job="node", cluster="a", instance="b1", device="eth0"}: $out
    node_network_receive_bytes_total{job="node", cluster="a", instance="b1", device="lo"}: 0+999999
    node_network_speed_bytes{job="node", cluster="a", instance="b1", device="eth0"}: 1000
    node_network_speed_bytes{job="node", cluster="a", instance="b1", device="lo"}: 10
  fires: [{in: 0+30600, out: 0+1}, {in: 0+1, out: 0+30600}]
  quiet: [{in: 0+29400, out: 0+29400}]
KafkaHostNetworkSaturated:
  labels: {cluster: a, instance: b1, device: eth0}
  from: 4m
  settles: 6m
  series:
    node_network_receive_bytes_total{job="node", cluster="a", instance="b1", device="eth0"}: $in
    # Virtual devices say this.
    node_network_speed_bytes{job="node", cluster="a", instance="b1", device="eth0"}: -125000
    kafka_host_network_speed_bytes{job="node", cluster="a", instance="b1", device="eth0"}: 1000
  fires: [{in: 0+48600}]
  quiet: [{in: 0+47400}]
KafkaHostNetworkSpeedUnknown:
  labels: {cluster: a, instance: b1, device: eth0}
  series:
    node_network_up{job="node", cluster="a", instance="b1", device="eth0"}: 1
    node_network_up{job="node", cluster="a", instance="b1", device="lo"}: 1
    node_network_speed_bytes{job="node", cluster="a", instance="b1", device="eth0"}: $own
    kafka_host_network_speed_bytes{job="node", cluster="a", instance="b1", device="eth0"}: $said
  fires: [{own: -125000, said: null}, {own: null, said: null}]
  quiet: [{own: -125000, said: 1000}, {own: 1000, said: null}]
KafkaHostNetworkErrors:
  labels: {cluster: a, instance: b1, device: eth0}
  from: 1m
  settles: 6m
  series:
    node_network_receive_errs_total{cluster="a", instance="b1", device="eth0"}: $in
    node_network_transmit_errs_total{cluster="a", instance="b1", device="eth0"}: 0+30
  fires: [{in: 0+33}]
  quiet: [{in: 0+27}]
KafkaLogDirSpaceLow:
  labels: {cluster: a, instance: b1, mountpoint: /data}
  series:
    kafka_log_dir_info{cluster="a", instance="b1", log_dir="/data/kafka", mountpoint="/data", device="/dev/sdb"}: 1
    node_filesystem_size_bytes{cluster="a", instance="b1", mountpoint="/data", device="/dev/sdb", fstype="xfs"}: 1000
    node_filesystem_avail_bytes{cluster="a", instance="b1", mountpoint="/data", device="/dev/sdb", fstype="xfs"}: $free
    node_filesystem_size_bytes{cluster="a", instance="b1", mountpoint="/", device="/dev/sda", fstype="xfs"}: 1000
    node_filesystem_avail_bytes{cluster="a", instance="b1", mountpoint="/", device="/dev/sda", fstype="xfs"}: 1
  fires: [{free: 195}]
  quiet: [{free: 205}]
KafkaDiskBrakeOn:
  labels: {cluster: a}
  series:
    kafka_disk_brake_holders{job="node", cluster="a", instance="b1"}: $holders
  fires: [{holders: 1}]
  quiet: [{holders: 0}]
KafkaLogDirSpaceCritical:
  labels: {cluster: a, instance: b1, mountpoint: /data}
  series:
    kafka_log_dir_info{cluster="a", instance="b1", log_dir="/data/kafka", mountpoint="/data", device="/dev/sdb"}: 1
    node_filesystem_size_bytes{cluster="a", instance="b1", mountpoint="/data", device="/dev/sdb", fstype="xfs"}: 1000
    node_filesystem_avail_bytes{cluster="a", instance="b1", mountpoint="/data", device="/dev/sdb", fstype="xfs"}: $free
  fires: [{free: 95}]
  quiet: [{free: 105}]
KafkaLogDirFillsIn24h:
  labels: {cluster: a, instance: b1, mountpoint: /data}
  interval: 5m
  from: 5m
  settles: 10m
  series:
    kafka_log_dir_info{cluster="a", instance="b1", log_dir="/data/kafka", mountpoint="/data", device="/dev/sdb"}: 1
    node_filesystem_size_bytes{cluster="a", instance="b1", mountpoint="/data", device="/dev/sdb", fstype="xfs"}: 100000
    node_filesystem_avail_bytes{cluster="a", instance="b1", mountpoint="/data", device="/dev/sdb", fstype="xfs"}: $free
  # 38 % that last 23 hours; 38 % that last 26; 45 % that last 20 (the window forgets after 6 hours).
  fires: [{free: 38000-138}]
  quiet: [{free: 38000-122}, {free: 45000-188}]
KafkaLogDirReadOnly:
  interval: 15s
  labels: {cluster: a, instance: b1, mountpoint: /data}
  series:
    kafka_log_dir_info{cluster="a", instance="b1", log_dir="/data/kafka", mountpoint="/data", device="/dev/sdb"}: 1
    node_filesystem_readonly{cluster="a", instance="b1", mountpoint="/data", device="/dev/sdb"}: $data
    node_filesystem_readonly{cluster="a", instance="b1", mountpoint="/boot", device="/dev/sda"}: 1
  fires: [{data: 1}]
  quiet: [{data: 0}]
KafkaLogDirInodesLow:
  labels: {cluster: a, instance: b1, mountpoint: /data}
  series:
    kafka_log_dir_info{cluster="a", instance="b1", log_dir="/data/kafka", mountpoint="/data", device="/dev/sdb"}: 1
    node_filesystem_files{cluster="a", instance="b1", mountpoint="/data", device="/dev/sdb"}: 1000
    node_filesystem_files_free{cluster="a", instance="b1", mountpoint="/data", device="/dev/sdb"}: $free
  fires: [{free: 95}]
  quiet: [{free: 105}]
KafkaLogDirSkew:
  labels: {cluster: a, instance: b1}
  interval: 30m
  series:
    kafka_log_dir_info{cluster="a", instance="b1", log_dir="/data1/k", mountpoint="/data1", device="/dev/sdb"}: 1
    kafka_log_dir_info{cluster="a", instance="b1", log_dir="/data2/k", mountpoint="/data2", device="/dev/sdc"}: 1
    node_filesystem_size_bytes{cluster="a", instance="b1", mountpoint="/data1", device="/dev/sdb"}: 1000
    node_filesystem_size_bytes{cluster="a", instance="b1", mountpoint="/data2", device="/dev/sdc"}: 1000
    node_filesystem_avail_bytes{cluster="a", instance="b1", mountpoint="/data1", device="/dev/sdb"}: 500
    node_filesystem_avail_bytes{cluster="a", instance="b1", mountpoint="/data2", device="/dev/sdc"}: $free
  fires: [{free: 810}]
  quiet: [{free: 790}]
KafkaHostDiskIoSaturated:
  labels: {cluster: a, instance: b1, device: sdb}
  from: 1m
  settles: 6m
  series: {'node_disk_io_time_seconds_total{cluster="a", instance="b1", device="sdb"}': $busy}
  fires: [{busy: 0+55}]
  quiet: [{busy: 0+53}]
KafkaHostDiskLatencyHigh:
  labels: {cluster: a, instance: b1, device: sdb}
  from: 1m
  settles: 6m
  series:
    node_disk_write_time_seconds_total{cluster="a", instance="b1", device="sdb"}: $time
    node_disk_writes_completed_total{cluster="a", instance="b1", device="sdb"}: 0+100
  fires: [{time: 0+5.1}]
  quiet: [{time: 0+4.9}]
KafkaHostIoPressure:
  labels: {cluster: a, instance: b1}
  from: 1m
  settles: 6m
  series: {'node_pressure_io_waiting_seconds_total{cluster="a", instance="b1"}': $waiting}
  fires: [{waiting: 0+25}]
  quiet: [{waiting: 0+23}]
KafkaHostCpuHigh:
  labels: {cluster: a, instance: b1}
  from: 1m
  settles: 6m
  series:
    node_cpu_seconds_total{cluster="a", instance="b1", cpu="0", mode="idle"}: $idle
    node_cpu_seconds_total{cluster="a", instance="b1", cpu="1", mode="idle"}: 0+12
    node_cpu_seconds_total{cluster="a", instance="b1", cpu="0", mode="user"}: 0+48
  fires: [{idle: 0+11}]
  quiet: [{idle: 0+13}]
KafkaHostMemoryLow:
  labels: {cluster: a, instance: b1}
  series:
    node_memory_MemAvailable_bytes{cluster="a", instance="b1"}: $free
    node_memory_MemTotal_bytes{cluster="a", instance="b1"}: 1000
  fires: [{free: 95}]
  quiet: [{free: 105}]
KafkaHostPageCacheSmall:
  labels: {cluster: a, instance: b1}
  series:
    node_memory_Cached_bytes{cluster="a", instance="b1", role="broker"}: $cached
    node_memory_Buffers_bytes{cluster="a", instance="b1", role="broker"}: 40
    node_memory_MemTotal_bytes{cluster="a", instance="b1", role="broker"}: 1000
    node_memory_Cached_bytes{cluster="a", instance="c1", role="controller"}: 1
    node_memory_Buffers_bytes{cluster="a", instance="c1", role="controller"}: 1
    node_memory_MemTotal_bytes{cluster="a", instance="c1", role="controller"}: 1000
  fires: [{cached: 200}]
  quiet: [{cached: 220}]
KafkaHostSwapping:
  labels: {cluster: a, instance: b1}
  from: 1m
  settles: 6m
  series:
    node_vmstat_pswpin{cluster="a", instance="b1"}: $in
    node_vmstat_pswpout{cluster="a", instance="b1"}: 0+300
  fires: [{in: 0+330}]
  quiet: [{in: 0+270}]
KafkaHostOomKill:
  labels: {cluster: a, instance: b1}
  from: 5m
  series: {'node_vmstat_oom_kill{cluster="a", instance="b1"}': $count}
  fires: [{count: 2x4 3x20}]
  quiet: [{count: 2}]
KafkaHostClockSkew:
  labels: {job: node, instance: h1}
  # Prometheus stamps the samples 0, 60, 120 and so on, so a clock of 3+60 is three seconds ahead of it. Under chrony, $kernel is 0.
  series:
    node_time_seconds{job="node", instance="h1"}: $clock
    node_time_seconds{job="node", instance="h2"}: $second
    node_time_seconds{job="node", instance="h3"}: $third
    scrape_duration_seconds{job="node", instance="h1"}: $scrape
    scrape_duration_seconds{job="node", instance="h2"}: 0.05
    scrape_duration_seconds{job="node", instance="h3"}: 0.05
    node_timex_offset_seconds{job="node", instance="h1"}: $kernel
    node_timex_estimated_error_seconds{job="node", instance="h1"}: $error
  settles: 1m
  fires:
    - {clock: 2.1+60, second: 0+60, third: 0+60, scrape: 0.05, kernel: 0, error: 0}
    - {clock: -2.1+60, second: 0+60, third: 0+60, scrape: 0.05, kernel: 0, error: 0}
    - {clock: 185+60, second: 0+60, third: 0+60, scrape: 9, kernel: 0, error: 0}
    - {clock: 2.1+60, second: 0+60, third: null, scrape: 0.05, kernel: 0, error: 0}
    # h1 is the monitoring host, so all other clocks look wrong to Prometheus.
    - {clock: 0+60, second: 180+60, third: 180+60, scrape: 0.05, kernel: 0, error: 0}
    - {clock: 0+60, second: -180+60, third: -180+60, scrape: 0.05, kernel: 0, error: 0}
    - {clock: 0+60, second: 0+60, third: 0+60, scrape: 0.05, kernel: 0.051, error: 0}
    - {clock: 0+60, second: 0+60, third: 0+60, scrape: 0.05, kernel: -0.051, error: 0}
    # One host runs everything, and chrony finds that its clock is wrong.
    - {clock: 0+60, second: null, third: null, scrape: 0.05, kernel: 0, error: 0.001 2.1x20}
    - {clock: 0+60, second: null, third: null, scrape: 0.05, kernel: 0, error: 0.001 16x20}
  quiet:
    - {clock: 1.9+60, second: 0+60, third: 0+60, scrape: 0.05, kernel: 0, error: 0}
    - {clock: -1.9+60, second: 0+60, third: 0+60, scrape: 0.05, kernel: 0, error: 0}
    - {clock: 8+60, second: 0+60, third: 0+60, scrape: 9, kernel: 0, error: 0}
    - {clock: 0+60, second: 0+60, third: 0+60, scrape: 0.05, kernel: 0.049, error: 0}
    - {clock: 0+60, second: 0+60, third: 0+60, scrape: 0.05, kernel: 0, error: 0.001 16x20}
    - {clock: 0+60, second: null, third: null, scrape: 0.05, kernel: 0, error: 0.001 1.9x20}
    # The kernel's value without a time server.
    - {clock: 0+60, second: null, third: null, scrape: 0.05, kernel: 0, error: 16}
KafkaHostClockNotSynchronised:
  labels: {cluster: a, instance: b1}
  series:
    node_timex_sync_status{cluster="a", instance="b1"}: $status
    node_timex_maxerror_seconds{cluster="a", instance="b1"}: $error
  fires: [{status: 0, error: 16}]
  # The second is chrony without rtcsync.
  quiet: [{status: 1, error: 0.1}, {status: 0, error: 0.1}]
