"""Hosts: CPU, memory and page cache, disks, network, clock."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.panels import (
    CLUSTER,
    CLUSTERS,
    CORES,
    EVENTS,
    HOSTS,
    RATE,
    Dashboard,
    Panel,
    Query,
    Row,
    at_width,
    graph,
    high,
    low,
)

HOST = f'{CLUSTER}, instance=~"$host"'
DEVICES = f'{HOST}, device!~"lo|veth.*|docker.*|br-.*"'
DISKS = f'{HOST}, device!~"loop.*|ram.*|sr.*|zram.*"'
MEMORY = "node_memory"


def _share(panel: Panel) -> Panel:
    """End the axis at 100 %."""
    return replace(panel, maximum=1.0)


def _disk(expr: str) -> Query:
    """Query one series per disk."""
    return Query(f"max by (instance, device) ({expr})", "{{instance}} {{device}}")


def _host(expr: str, legend: str = "{{instance}}") -> Query:
    """Query one series per host."""
    return Query(f"sum by (instance) ({expr})", legend)


CPU = (
    _share(
        replace(
            graph(
                "CPU in use",
                "Share of all cores that is not idle. Normal: below 70 %. If it remains above 80 %, add cores, reduce "
                "partitions, or find the client that causes the load.",
                Query(
                    f'1 - avg by (instance) (rate(node_cpu_seconds_total{{{HOST}, mode="idle"}}[{RATE}]))',
                    "{{instance}}",
                ),
                unit="percentunit",
            ),
            steps=high(0.8, 0.95),
        )
    ),
    replace(
        graph(
            "CPU by mode",
            "All selected hosts together, in cores. High iowait points to the disks, and high system time to the "
            "network or many small requests. Steal means that the hypervisor is overloaded.",
            Query(f'sum by (mode) (rate(node_cpu_seconds_total{{{HOST}, mode!="idle"}}[{RATE}]))', "{{mode}}"),
            unit=CORES,
        ),
        stack=True,
    ),
    graph(
        "Load per core",
        "Running and waiting processes per core. Normal: below 1.",
        Query(
            f"max by (instance) (node_load5{{{HOST}}}) / count by (instance) (node_cpu_seconds_total{{{HOST}, "
            f'mode="idle"}})',
            "{{instance}}",
        ),
    ),
    graph(
        "Waiting for a resource",
        "Share of time that processes on the host wait for disk, CPU or memory (pressure stall information). Normal: "
        "below 10 %. If they wait for the disk more than 40 % of the time, it is the bottleneck.",
        _host(f"rate(node_pressure_io_waiting_seconds_total{{{HOST}}}[{RATE}])", "{{instance}} disk"),
        _host(f"rate(node_pressure_cpu_waiting_seconds_total{{{HOST}}}[{RATE}])", "{{instance}} CPU"),
        _host(f"rate(node_pressure_memory_waiting_seconds_total{{{HOST}}}[{RATE}])", "{{instance}} memory"),
        unit="percentunit",
    ),
)

RAM = at_width(
    6,
    _share(
        graph(
            "Available memory",
            "Share of memory available to programs, including the page cache. Normal: above 20 %. Below 10 %, the "
            "cache is gone and reads go to disk.",
            _host(f"{MEMORY}_MemAvailable_bytes{{{HOST}}} / {MEMORY}_MemTotal_bytes{{{HOST}}}"),
            unit="percentunit",
        )
    ),
    _share(
        graph(
            "Page cache",
            "Share of memory that caches file data, from which consumers that keep up are served. Normal: above 25 % "
            "on brokers. If it is lower, reduce the heap.",
            _host(
                f"({MEMORY}_Cached_bytes{{{HOST}}} + {MEMORY}_Buffers_bytes{{{HOST}}}) / "
                f"{MEMORY}_MemTotal_bytes{{{HOST}}}"
            ),
            unit="percentunit",
        )
    ),
    graph(
        "Pages read from disk",
        "Major page faults per second. Normal: near 0, except after a start or when a consumer reads old data.",
        _host(f"rate(node_vmstat_pgmajfault{{{HOST}}}[{RATE}])"),
        unit="cps",
    ),
    graph(
        "Swap",
        "Pages swapped in and out per second. Normal: 0. Swapping causes long JVM pauses: reduce the heap, or add "
        "memory.",
        _host(f"rate(node_vmstat_pswpin{{{HOST}}}[{RATE}])", "{{instance}} in"),
        _host(f"rate(node_vmstat_pswpout{{{HOST}}}[{RATE}])", "{{instance}} out"),
        unit="cps",
    ),
)

DISK = at_width(
    8,
    _share(
        replace(
            graph(
                "Disk busy time",
                "Normal: below 60 %. Above 90 %, writes wait. An NVMe disk can be busy all the time and still be "
                "fast: check the latency.",
                _disk(f"rate(node_disk_io_time_seconds_total{{{DISKS}}}[{RATE}])"),
                unit="percentunit",
            ),
            steps=high(0.9, 0.98),
        )
    ),
    graph(
        "Write latency",
        "Average duration of a write. Normal: below 10 ms on SSD. Above 50 ms, producers with acks=all slow down.",
        _disk(
            f"rate(node_disk_write_time_seconds_total{{{DISKS}}}[{RATE}]) / "
            f"(rate(node_disk_writes_completed_total{{{DISKS}}}[{RATE}]) > 0)"
        ),
        unit="s",
    ),
    graph(
        "Bytes written to disks",
        "Normal: what clients write and followers replicate, in bursts when the kernel flushes.",
        _disk(f"rate(node_disk_written_bytes_total{{{DISKS}}}[{RATE}])"),
        unit="Bps",
    ),
    graph(
        "Bytes read from disks",
        "Normal: near 0 while consumers keep up. Reads mean that the page cache misses: a consumer is reading old "
        "data, or memory is short.",
        _disk(f"rate(node_disk_read_bytes_total{{{DISKS}}}[{RATE}])"),
        unit="Bps",
    ),
    graph(
        "Operations",
        "Reads and writes per second. Compare with the limit of the disk or the cloud provider.",
        _disk(
            f"rate(node_disk_reads_completed_total{{{DISKS}}}[{RATE}]) + "
            f"rate(node_disk_writes_completed_total{{{DISKS}}}[{RATE}])"
        ),
        unit="iops",
    ),
    _share(
        replace(
            graph(
                "Percent free on data disks",
                "Filesystems that hold Kafka's data. Normal: above 20 %.",
                Query(
                    f"min by (instance, mountpoint) (node_filesystem_avail_bytes{{{HOST}}} / "
                    f"node_filesystem_size_bytes{{{HOST}}} "
                    f"and on (instance, mountpoint) kafka_log_dir_info{{{HOST}}})",
                    "{{instance}} {{mountpoint}}",
                ),
                unit="percentunit",
            ),
            steps=low(0.1, 0.2),
            details="kafka-balance",
        )
    ),
)

NETWORK = (
    graph(
        "Received and sent",
        "Traffic of all physical devices of a host together.",
        _host(f"rate(node_network_receive_bytes_total{{{DEVICES}}}[{RATE}])", "{{instance}} received"),
        _host(f"rate(node_network_transmit_bytes_total{{{DEVICES}}}[{RATE}])", "{{instance}} sent"),
        unit="Bps",
    ),
    graph(
        "Errors and drops",
        "Corrupt and dropped packets per second. Normal: 0. For errors, check the cable, port and duplex mode. Drops "
        "mean too much traffic for the host.",
        _host(
            f"rate(node_network_receive_errs_total{{{DEVICES}}}[{RATE}]) + "
            f"rate(node_network_transmit_errs_total{{{DEVICES}}}[{RATE}])",
            "{{instance}} errors",
        ),
        _host(
            f"rate(node_network_receive_drop_total{{{DEVICES}}}[{RATE}]) + "
            f"rate(node_network_transmit_drop_total{{{DEVICES}}}[{RATE}])",
            "{{instance}} drops",
        ),
        unit="cps",
    ),
    *at_width(
        6,
        replace(
            graph(
                "Network use",
                "Received or sent traffic, whichever is higher, as a share of the link's speed. Normal: below 50 %, "
                "which leaves room to catch up.",
                Query(
                    f"max by (instance, device) (kafka:host:network_utilisation:ratio5m{{{HOST}}})",
                    "{{instance}} {{device}}",
                ),
                unit="percentunit",
            ),
            steps=high(0.5, 0.8),
        ),
        graph(
            "TCP retransmissions",
            "Retransmitted segments as a share of all segments. Normal: below 0.1 %. Above 1 %, the network loses "
            "packets.",
            _host(
                f"rate(node_netstat_Tcp_RetransSegs{{{HOST}}}[{RATE}]) / "
                f"(rate(node_netstat_Tcp_OutSegs{{{HOST}}}[{RATE}]) > 0)"
            ),
            unit="percentunit",
        ),
        replace(
            graph(
                "Clock",
                "How far the clock is ahead of those of most other hosts, or behind them. Normal: within 1 s. Kafka uses "
                "the clock for message timestamps and retention: fix time synchronisation. A single host always shows 0.",
                Query(f"max by (instance) (kafka:host:clock_offset:seconds{{{HOST}}})", "{{instance}}"),
                unit="s",
            ),
            minimum=None,
        ),
        _share(
            graph(
                "Open files of the host",
                "Open files as a share of fs.file-max. Normal: below 50 %.",
                _host(f"node_filefd_allocated{{{HOST}}} / node_filefd_maximum{{{HOST}}}"),
                unit="percentunit",
            )
        ),
    ),
)

DASHBOARD = Dashboard(
    uid="kafka-hosts",
    title="Kafka hosts",
    description="CPU, memory and page cache, disks, network, clock.",
    variables=(CLUSTERS, HOSTS),
    events=EVENTS,
    rows=(
        Row("", CPU),
        Row("Memory", RAM),
        Row("Disks", DISK),
        Row("Network, clock and files", NETWORK),
    ),
)
