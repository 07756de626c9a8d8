"""Brokers: which one is slow, in which phase of its requests, and which resource it lacks."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.broker_requests import BROKER, each
from tools.dashboards.panels import CLUSTER, RATE, Query, graph


def _mean_time(request: str, phases: str) -> str:
    """Return the mean time of the requests in each interval; nothing if there were none, or if the broker restarted."""
    selector = f'{BROKER}, request="{request}"'
    answered = f"kafka:request:answered{{{selector}}}[{RATE}]"
    return (
        f"clamp_min(delta(kafka:request_phase:milliseconds{{{selector}, {phases}}}[{RATE}]), 0) "
        f"/ ignoring (phase) group_left () (delta({answered}) > 0 and resets({answered}) == 0)"
    )


def _rate(counter: str) -> str:
    return f"rate({counter}{{{BROKER}}}[{RATE}])"


def _query_resources() -> Query:
    """Query all resources at once, so that the scarcest of any kind get the lines."""
    shares = {
        "CPU": f'1 - avg by (instance) (rate(node_cpu_seconds_total{{{BROKER}, mode="idle"}}[{RATE}]))',
        "CPU wait": _rate("node_pressure_cpu_waiting_seconds_total"),
        "disk": _rate("node_disk_io_time_seconds_total"),
        "memory wait": _rate("node_pressure_memory_waiting_seconds_total"),
        "GC": f"sum by (instance) ({_rate('jvm_gc_collection_seconds_sum')})",
        "network": f"kafka:host:network_utilisation:ratio5m{{{CLUSTER}}} and on (instance) up{{{BROKER}}}",
        "packet loss": f"{_rate('node_netstat_Tcp_RetransSegs')} / ({_rate('node_netstat_Tcp_OutSegs')} > 0)",
    }
    labelled = (f'label_replace({share}, "resource", "{name}", "", "")' for name, share in shares.items())
    return each(" or ".join(labelled), "instance, resource")


# The phase `remote` of a fetch is the long poll, which would dwarf all others.
FETCH_PHASES = 'phase!~"total|remote"'
GRAPHS = (
    graph(
        "Write time, by broker",
        "Mean time to answer a produce request. Normal: even, and at most tens of milliseconds. A slow follower also "
        "slows down the leaders that wait for it, so check the phase.",
        each(_mean_time("Produce", 'phase="total"')),
        unit="ms",
    ),
    graph(
        "Write time, by phase",
        "Mean time of produce requests. requestqueue: the broker has no free thread. local: its disk or CPU is slow. "
        "remote: it waits for a follower, so another broker is slow. responsequeue and responsesend: its network "
        "threads or link are busy. throttle: a quota delays the client.",
        each(_mean_time("Produce", 'phase!="total"'), "instance, phase"),
        unit="ms",
    ),
    graph(
        "Scarcest resources",
        "Use of each broker's CPU, busiest disk and link; time spent waiting for CPU, memory or garbage collection; "
        "and the share of packets sent again. Normal: even, with use below 50 %, waits below 10 % and loss below 1 %. "
        "A limit on Kafka's own unit may not show here: the doctor playbook finds it.",
        _query_resources(),
        unit="percentunit",
    ),
    graph(
        "Lag of followers",
        "How many messages the slowest follower on this broker is behind its leader. Normal: below a few "
        "thousand. If it grows, this broker cannot keep up.",
        each(f"kafka_server_replicafetchermanager_maxlag{{{BROKER}}}"),
    ),
    graph(
        "Replication time, by phase",
        "Mean time that a leader takes to answer its followers, without the wait for new messages. Normal: a few "
        "milliseconds. If responsesend grows, check the network between the brokers.",
        each(_mean_time("FetchFollower", FETCH_PHASES), "instance, phase"),
        unit="ms",
    ),
    graph(
        "Read time, by phase",
        "Mean time to answer consumers, without the wait for new messages. Normal: a few milliseconds. If local or "
        "responsesend grows, reads may be missing the page cache.",
        each(_mean_time("FetchConsumer", FETCH_PHASES), "instance, phase"),
        unit="ms",
    ),
)
SLOWNESS = tuple(replace(panel, width=8, limited=True) for panel in GRAPHS)
