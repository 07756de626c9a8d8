"""Brokers: traffic, where requests spend their time, saturation, replication, disks, JVM."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.broker_requests import BROKER, CONNECTIONS, REQUESTS, SATURATION, each
from tools.dashboards.broker_security import SECURITY
from tools.dashboards.broker_slowness import SLOWNESS
from tools.dashboards.broker_tiered_storage import TIERED_STORAGE
from tools.dashboards.panels import (
    BROKERS,
    CLUSTER,
    CLUSTERS,
    CORES,
    EVENTS,
    LEVEL_CHANGES,
    RATE,
    WARN,
    Dashboard,
    Query,
    Row,
    at_width,
    graph,
    table,
    timeline,
)
from tools.dashboards.trouble import BROKER_STATES

ALL_TOPICS = f'{BROKER}, topic=""'
BTM, RM = "kafka_server_brokertopicmetrics", "kafka_server_replicamanager"


def _bytes(name: str, legend: str = "{{instance}}") -> Query:
    """Query the byte rate of each broker."""
    return Query(f"sum by (instance) (rate({BTM}_{name}_total{{{ALL_TOPICS}}}[{RATE}]))", legend)


def _churn(name: str, legend: str) -> Query:
    """Query how often per minute a replication event happens on each broker."""
    return Query(f"sum by (instance) (rate({RM}_{name}_total{{{BROKER}}}[{RATE}])) * 60", legend)


STATE = (
    timeline(
        "State",
        "Normal: running. After a crash, recovering logs takes minutes: let it finish.",
        each(f"kafka_server_kafkaserver_brokerstate{{{BROKER}}}"),
        BROKER_STATES,
    ),
    replace(
        table(
            "Versions and pending restarts",
            "All nodes of the cluster. Normal: one version, and no pending restart (0). If a restart is pending, the "
            "files differ from what the process has loaded: the plan playbook shows the differences, and the site "
            "playbook restarts the nodes one at a time.",
            (("instance", "Node"), ("role", "Role"), ("version", "Version")),
            Query(
                f"max by (instance, role, version) (kafka_node_info{{{CLUSTER}}} * on (instance) group_left () "
                f"kafka_restart_pending{{{CLUSTER}}})",
                "Restart pending",
                "none",
                WARN,
            ),
        ),
        width=12,
    ),
)

TRAFFIC = at_width(
    6,
    graph("Written by clients", "What producers write to each broker. Normal: even.", _bytes("bytesin"), unit="Bps"),
    graph("Read by clients", "What consumers read from each broker. Normal: even.", _bytes("bytesout"), unit="Bps"),
    graph(
        "Replicated between brokers",
        "What each broker replicates from leaders on other brokers. Normal: bytes written times (replication factor - "
        "1), evenly spread. A peak means that a broker is catching up.",
        _bytes("replicationbytesin"),
        unit="Bps",
    ),
    graph(
        "Moved by reassignments",
        "What each broker receives from partition moves. Normal: 0, unless you are moving partitions. Moves compete "
        "with clients: set a throttle.",
        _bytes("reassignmentbytesin"),
        unit="Bps",
    ),
)

REPLICATION = (
    graph(
        "Replicas out of sync",
        "Partitions led by each broker that have an out-of-sync follower, and those at or under min.insync.replicas. "
        "Normal: 0.",
        Query(f"sum by (instance) ({RM}_underreplicatedpartitions{{{BROKER}}})", "{{instance}} under-replicated"),
        Query(f"sum by (instance) ({RM}_atminisrpartitioncount{{{BROKER}}})", "{{instance}} at min ISR"),
        Query(f"sum by (instance) ({RM}_underminisrpartitioncount{{{BROKER}}})", "{{instance}} under min ISR"),
        unit="none",
    ),
    graph(
        "ISR changes per minute",
        "Replicas that fall out of sync and catch up again. Normal: 0, except around restarts. If it persists, look "
        "for a slow disk, long GC pauses, or a saturated link.",
        _churn("isrshrinks", "{{instance}} fell out"),
        _churn("isrexpands", "{{instance}} came back"),
        _churn("failedisrupdates", "{{instance}} update failed"),
        unit="cpm",
    ),
    *at_width(
        8,
        graph(
            "Dead fetchers",
            "Replication threads that have died, and partitions whose replication has failed. Normal: 0. They do not "
            "recover on their own: restart the broker.",
            Query(
                f"sum by (instance) (kafka_server_replicafetchermanager_deadthreadcount{{{BROKER}}})",
                "{{instance}} threads",
            ),
            Query(
                f"sum by (instance) (kafka_server_replicafetchermanager_failedpartitionscount{{{BROKER}}})",
                "{{instance}} partitions",
            ),
            unit="none",
        ),
        graph(
            "Log flush time",
            "99th percentile of fsync as measured by Kafka: it flushes a whole segment of up to 1 GiB at once. Normal: "
            "up to several seconds. If it rises, check the disk's write latency.",
            each(f'kafka_log_logflushstats_logflushrateandtimems{{{BROKER}, quantile="0.99"}}'),
            unit="ms",
        ),
        graph(
            "Log cleaner",
            "Dead cleaner threads, and partitions that cannot be compacted. Normal: 0. Otherwise compacted topics, "
            "including __consumer_offsets, grow until the disk is full: find the reason in the log of "
            "kafka.log.LogCleaner, then restart the broker.",
            Query(f"max by (instance) (kafka_log_logcleaner_deadthreadcount{{{BROKER}}})", "{{instance}} dead threads"),
            Query(
                f"sum by (instance) (kafka_log_logcleanermanager_uncleanable_partitions_count{{{BROKER}}})",
                "{{instance}} uncleanable",
            ),
            unit="none",
        ),
    ),
)

JVM = at_width(
    6,
    replace(
        graph(
            "Heap",
            "Share of the heap in use. Normal: a sawtooth below 80 %. If it remains above 90 %, raise kafka_heap, or "
            "find what fills it.",
            Query(
                f'max by (instance) (jvm_memory_used_bytes{{{BROKER}, area="heap"}} / '
                f'jvm_memory_max_bytes{{{BROKER}, area="heap"}})',
                "{{instance}}",
            ),
            unit="percentunit",
        ),
        maximum=1.0,
    ),
    graph(
        "Time in garbage collection",
        "Share of time that the JVM spends in garbage collection. Normal: below 2 %. Above 10 %, the heap is too "
        "small.",
        Query(
            f"sum by (instance) (rate(jvm_gc_collection_seconds_sum{{{BROKER}}}[{RATE}]))",
            "{{instance}}",
        ),
        unit="percentunit",
    ),
    graph(
        "CPU of the process",
        "CPU cores used by Kafka. Normal: well below the number of cores of the host (see Kafka hosts).",
        Query(f'sum by (instance) (rate(process_cpu_seconds_total{{job="kafka", {BROKER}}}[{RATE}]))', "{{instance}}"),
        unit=CORES,
    ),
    graph(
        "Open files",
        "Open files and sockets of the process, as a share of its limit. Normal: below 50 %. Each segment uses three, "
        "each connection one.",
        Query(
            f'max by (instance) (process_open_fds{{job="kafka", {BROKER}}} / process_max_fds{{job="kafka", {BROKER}}})',
            "{{instance}}",
        ),
        unit="percentunit",
    ),
)

DASHBOARD = Dashboard(
    uid="kafka-brokers",
    title="Kafka brokers",
    description="Traffic, where requests spend their time, saturation, replication, disks, JVM.",
    variables=(CLUSTERS, BROKERS),
    events=(*EVENTS, replace(LEVEL_CHANGES, shown=False)),
    rows=(
        Row("", STATE),
        Row("Traffic", TRAFFIC),
        Row("Which broker, which phase, which resource", SLOWNESS),
        Row("Requests", REQUESTS),
        Row("Saturation", SATURATION),
        Row("Connections", CONNECTIONS),
        Row("Security", SECURITY),
        Row("Replication and logs on disk", REPLICATION),
        Row("Tiered storage", TIERED_STORAGE),
        Row("JVM and process", JVM),
    ),
)
