"""Kafka overview: health, traffic, consumer lag and free space of the cluster."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.canary import CANARY
from tools.dashboards.panels import (
    BAD,
    BELOW,
    CLUSTER,
    CLUSTERS,
    EVENTS,
    GROUPS,
    RATE,
    TOPICS,
    WARN,
    Dashboard,
    Panel,
    Query,
    Row,
    Steps,
    at_width,
    graph,
    high,
    low,
    number,
    with_yesterday,
)
from tools.dashboards.trouble import NODES, PARTITIONS, STALLED_GROUPS, alerts

TOPIC = f'{CLUSTER}, topic=~"$topic"'
GROUP = f'{TOPIC}, consumergroup=~"$group"'
PAIR = "{{consumergroup}} · {{topic}}"
ALL_TOPICS = f'{CLUSTER}, topic=""'
TIMES = "kafka_network_requestmetrics"
WORK = ("requestqueue", "local", "throttle", "responsequeue", "responsesend")  # all but the wait for others


def _nodes(title: str, role: str, details: str, advice: str) -> Panel:
    """Show how many nodes of a role answer, out of all; the value behind it is the number that do not."""
    up, expected = f"kafka:{role}s:up{{{CLUSTER}}}", f"kafka:{role}s:expected{{{CLUSTER}}}"
    words = [
        f'* on (cluster) group_left ({label}) count_values by (cluster) ("{label}", {expr})'
        for label, expr in (("up", up), ("expected", expected))
    ]
    query = Query(f"({expected} - {up}) {' '.join(words)}", "{{up}} of {{expected}}")
    return replace(_small(title, advice, "", BAD, details), queries=(query,), text="name")


def _small(title: str, description: str, expr: str, steps: Steps, details: str, width: int = 4) -> Panel:
    """Show one number; a click on it opens the dashboard with the details."""
    return replace(number(title, description, expr, "none", steps, width), details=details)


def _sum(metric: str) -> str:
    return f"sum({metric}{{{CLUSTER}}})"


def _unhealthy(expr: str, states: str) -> str:
    """Use the probe's value if it is higher: a sum over brokers lacks those that Prometheus cannot reach."""
    probe = f'max by (cluster, state) (kafka_partitions_unhealthy{{{CLUSTER}, state=~"{states}"}})'
    return f"max({expr} or sum by (cluster) ({probe}))"


def _slowest(request: str, phases: tuple[str, ...]) -> Query:
    """Query the 99th percentile of each broker's requests of one type."""
    selector = f'{CLUSTER}, request="{request}", quantile="0.99"'
    return Query(
        " + ".join(f"max by (instance) ({TIMES}_{phase}timems{{{selector}}})" for phase in phases), "{{instance}}"
    )


HEALTH = (
    _nodes(
        "Brokers",
        "broker",
        "kafka-brokers",
        "Brokers that answer, out of those in the inventory. Normal: all. Otherwise, the table Unavailable nodes below "
        "names them.",
    ),
    _nodes(
        "Controllers",
        "controller",
        "kafka-kraft",
        "Controllers that answer, out of those in the inventory. Normal: all. Without a majority, no metadata can "
        "change: bring the missing controller back before you restart anything else.",
    ),
    _small(
        "Offline partitions",
        "Partitions without a leader: clients can neither read nor write them. Normal: 0. Bring back the brokers that "
        "hold their replicas; do not allow an unclean election before you know what it would lose.",
        _unhealthy(f"kafka_controller_kafkacontroller_offlinepartitionscount{{{CLUSTER}}}", "offline"),
        BAD,
        "kafka-kraft",
    ),
    _small(
        "Under min ISR",
        "Partitions with fewer in-sync replicas than min.insync.replicas: they reject writes with acks=all. Normal: "
        "0. Bring back the missing broker.",
        _unhealthy(_sum("kafka_server_replicamanager_underminisrpartitioncount"), "under_min_isr"),
        BAD,
        "kafka-brokers",
    ),
    _small(
        "Under-replicated",
        "Partitions with an out-of-sync replica. Normal: 0, except for a few minutes after a broker has come back. If "
        "it persists, look for a slow disk or network on Kafka hosts, and at the lag of followers on Kafka brokers.",
        _unhealthy(_sum("kafka_server_replicamanager_underreplicatedpartitions"), ".+"),
        WARN,
        "kafka-brokers",
    ),
    _small(
        "Targets down",
        "Exporters and nodes of this cluster that Prometheus cannot scrape. Normal: 0. Alerts do not work for a "
        "target that is down.",
        f"count(up{{{CLUSTER}}}) - sum(up{{{CLUSTER}}})",
        BAD,
        "kafka-monitoring",
    ),
)

FLOW = (
    graph(
        "Message in per second",
        "Messages written to each topic, from the growth of its offsets over five minutes (transaction markers "
        "included; for a topic younger than that, up to a fifth too high). Normal: the usual pattern, as yesterday "
        "(dashed). If it suddenly drops to zero, check the producers.",
        Query(f"sum by (topic) (kafka:topic:messages_in:rate5m{{{TOPIC}}})", "{{topic}}"),
        unit="mps",
    ),
    graph(
        "Message in per minute",
        "Messages written to each topic per minute. Normal: the usual pattern, as yesterday (dashed).",
        Query(f"sum by (topic) (kafka:topic:messages_in:rate5m{{{TOPIC}}}) * 60", "{{topic}}"),
        unit="mpm",
    ),
    replace(
        graph(
            "Lag by Consumer Group",
            "Messages that a group has not committed yet. Partitions without any commit are not included. Normal: "
            "small, or a sawtooth, as yesterday (dashed). If a line only rises, the group is too slow or stuck: click "
            "it to open the group.",
            Query(f"sum by (consumergroup, topic) (kafka:group_topic:lag{{{GROUP}}})", PAIR),
        ),
        details="kafka-consumers",
    ),
    replace(
        graph(
            "Message consume per minute",
            "Messages that a group committed per minute, over five minutes. After an offset reset, the graph shows "
            "zero, not a peak. Normal: as many as come in, as yesterday (dashed).",
            Query(
                f"sum by (consumergroup, topic) (kafka:group_topic:messages_consumed:rate5m{{{GROUP}}}) * 60",
                PAIR,
            ),
            unit="mpm",
        ),
        details="kafka-consumers",
    ),
)
TOPIC_SIZES = Panel(
    "Partitions per topic",
    "The number of partitions of each topic. With more partitions, more consumers of a group can work in "
    "parallel; partitions cannot be removed.",
    (Query(f"max by (topic) (kafka:topic:partitions{{{TOPIC}}})", "{{topic}}"),),
    kind="bargauge",
    unit="none",
    width=8,
    steps=(("blue", BELOW),),
    details="kafka-topics",
)
ACTIVE_ALERTS = replace(
    alerts(
        "Alerts",
        "Alerts of this cluster that are firing or about to fire (pending). Normal: none. Click a name to open its "
        "runbook.",
        CLUSTER,
    ),
    width=16,
)

WARNINGS = (
    _small(
        "Partitions without lag data",
        "Partitions that the lag exporter cannot see, usually because their leader is down. Normal: 0. Otherwise, "
        "graphs of lag and messages have gaps until it sees them again.",
        _sum("kafka:cluster:partitions_unseen"),
        WARN,
        "kafka-consumers",
        width=7,
    ),
    _small(
        "At min ISR",
        "Partitions that will reject writes if one more replica fails. Normal: 0, except while a broker restarts. Do "
        "not restart another broker in the meantime.",
        _sum("kafka_server_replicamanager_atminisrpartitioncount"),
        WARN,
        "kafka-brokers",
    ),
    _small(
        "Fenced brokers",
        "Brokers that are registered but serve no clients: they are starting, or send no heartbeats. Normal: 0.",
        f"max(kafka_controller_kafkacontroller_fencedbrokercount{{{CLUSTER}}})",
        WARN,
        "kafka-kraft",
    ),
    _small(
        "Offline log dirs",
        "Data directories that a broker took offline after an I/O error. Normal: 0. Check the disk, repair or replace "
        "it, then restart the broker.",
        _sum("kafka_log_logmanager_offlinelogdirectorycount"),
        BAD,
        "kafka-hosts",
    ),
    _small(
        "Unclean elections, 1 h",
        "Leaders elected from out-of-sync replicas: acknowledged messages were lost. Must always be 0.",
        f"round(sum(increase(kafka_controller_controllerstats_uncleanleaderelections_total{{{CLUSTER}}}[1h])))",
        BAD,
        "kafka-kraft",
        width=5,
    ),
)

REQUESTS = (
    replace(
        graph(
            "Lag in seconds",
            "The age of the oldest message that a group has not committed, estimated from the lag and the rate of "
            "incoming messages, for its worst partition. Normal: seconds.",
            Query(f"max by (consumergroup, topic) (kafka:group_topic:lag_seconds_estimate{{{GROUP}}})", PAIR),
            unit="s",
        ),
        steps=high(300, 900),
        details="kafka-consumers",
    ),
    *at_width(
        6,
        replace(
            graph(
                "Produce, 99th percentile",
                "Duration of produce requests, by broker. Normal: tens of milliseconds with acks=all. If it grows, "
                "Kafka brokers shows where the time goes.",
                _slowest("Produce", ("total",)),
                unit="ms",
            ),
            details="kafka-brokers",
        ),
        replace(
            graph(
                "Fetch, 99th percentile",
                "Duration of consumer fetches, by broker, without the time spent waiting for new messages. Normal: a "
                "few milliseconds. If it grows, reads miss the page cache, or the broker is saturated.",
                _slowest("FetchConsumer", WORK),
                unit="ms",
            ),
            details="kafka-brokers",
        ),
    ),
)

ROOM = (
    *at_width(
        8,
        graph(
            "Bytes in and out",
            "What clients write and read, and what brokers replicate. Normal: replication traffic is (replication "
            "factor - 1) times what is written.",
            Query(f"sum(rate(kafka_server_brokertopicmetrics_bytesin_total{{{ALL_TOPICS}}}[{RATE}]))", "written"),
            Query(f"sum(rate(kafka_server_brokertopicmetrics_bytesout_total{{{ALL_TOPICS}}}[{RATE}]))", "read"),
            Query(
                f"sum(rate(kafka_server_brokertopicmetrics_replicationbytesin_total{{{ALL_TOPICS}}}[{RATE}]))", "copied"
            ),
            unit="Bps",
        ),
        replace(
            graph(
                "Failed requests",
                "Produce and fetch requests that brokers rejected. Normal: 0, or a few while leaders move. See Errors "
                "by code on Kafka brokers for the reason.",
                Query(
                    f"sum(rate(kafka_server_brokertopicmetrics_failedproducerequests_total{{{ALL_TOPICS}}}[{RATE}])) * 60",
                    "produce",
                ),
                Query(
                    f"sum(rate(kafka_server_brokertopicmetrics_failedfetchrequests_total{{{ALL_TOPICS}}}[{RATE}])) * 60",
                    "fetch",
                ),
                unit="cpm",
            ),
            details="kafka-brokers",
        ),
        replace(
            graph(
                "Busiest network link",
                "Received or sent traffic, whichever is higher, as a share of the link's speed. Normal: below 50 %, "
                "which leaves room to catch up after a broker was down. Above that, move leaders, or add brokers or "
                "links.",
                Query(f"max by (instance) (kafka:host:network_utilisation:ratio5m{{{CLUSTER}}})", "{{instance}}"),
                unit="percentunit",
            ),
            steps=high(0.5, 0.8),
            details="kafka-hosts",
        ),
    ),
    replace(
        graph(
            "Free space for data",
            "Percentage of free space on the filesystem of each data directory. Normal: above 20 %. Below 10 %, "
            "shorten the retention of the largest topics (this deletes data), or add disks.",
            Query(
                f"min by (instance, mountpoint) (node_filesystem_avail_bytes{{{CLUSTER}}} / "
                f"node_filesystem_size_bytes{{{CLUSTER}}} "
                f"and on (instance, mountpoint) kafka_log_dir_info{{{CLUSTER}}})",
                "{{instance}} {{mountpoint}}",
            ),
            unit="percentunit",
        ),
        maximum=1.0,
        steps=low(0.1, 0.2),
        details="kafka-balance",
    ),
    replace(
        graph(
            "Request thread idle ratio",
            "Share of time that a broker's request threads are idle. Normal: above 30 %. Below 10 %, requests queue "
            "up: spread leaders, find the client that causes the load, or raise num.io.threads.",
            Query(
                f'min by (instance) (kafka:broker:request_handler_idle:ratio5m{{{CLUSTER}, role!="controller"}})',
                "{{instance}}",
            ),
            unit="percentunit",
        ),
        maximum=1.0,
        steps=low(0.1, 0.3),
        details="kafka-brokers",
    ),
)

FIRST = (
    *(replace(with_yesterday(panel), height=6, extreme=False) for panel in FLOW),
    TOPIC_SIZES,
    ACTIVE_ALERTS,
)
DASHBOARD = Dashboard(
    uid="kafka-overview",
    title="Kafka overview",
    description="Health, traffic, consumer lag and free space of the cluster.",
    variables=(CLUSTERS, TOPICS, GROUPS),
    events=EVENTS,
    rows=(
        Row("", HEALTH),
        Row("The largest topics and groups: at most $lines lines or bars each", FIRST),
        Row("Problems", (*WARNINGS, NODES, PARTITIONS, *STALLED_GROUPS)),
        Row("Canary", CANARY),
        Row("Requests", REQUESTS),
        Row("Traffic and disk space", ROOM),
    ),
)
