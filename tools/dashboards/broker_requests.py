"""Brokers: the panels for requests (rates, errors, latency, saturation, connections)."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.panels import CLUSTER, RATE, Panel, Query, at_width, graph, low

BROKER = f'{CLUSTER}, role=~"broker|combined", instance=~"$broker"'
NET = "kafka_network_requestmetrics"


def each(expr: str, by: str = "instance", function: str = "max") -> Query:
    """Query one series per broker."""
    names = " · ".join(f"{{{{{label}}}}}" for label in by.split(", "))
    return Query(f"{function} by ({by}) ({expr})", names)


def _latency(request: str, advice: str) -> Panel:
    """Draw the latency quantiles of one type of request."""
    query = Query(
        f'max by (quantile) ({NET}_totaltimems{{{BROKER}, request="{request}"}})',
        "{{quantile}}",
    )
    return graph(f"{request}: total time by quantile", advice, query, unit="ms")


REQUESTS = at_width(
    8,
    graph(
        "Requests",
        "Requests per second, by type. Many small requests cost more than a few large ones: check linger.ms and "
        "fetch.min.bytes of the clients.",
        Query(f"sum by (request) (rate({NET}_requests_total{{{BROKER}}}[{RATE}]))", "{{request}}"),
        unit="reqps",
    ),
    graph(
        "Errors by code",
        "Responses with an error. Normal: none, or a few NOT_LEADER_OR_FOLLOWER while leaders move. For "
        "NOT_ENOUGH_REPLICAS, check Under min ISR on Kafka overview.",
        Query(
            f'sum by (request, error) (rate({NET}_errors_total{{{BROKER}, error!="NONE"}}[{RATE}]))',
            "{{request}} · {{error}}",
        ),
        unit="reqps",
    ),
    _latency(
        "Produce",
        "The time that the slowest broker takes to answer. Normal: tens of milliseconds with acks=all. If it grows, "
        "the row above shows where the time goes.",
    ),
)

SATURATION = at_width(
    6,
    replace(
        graph(
            "Request thread idle ratio",
            "Normal: above 30 %. Below 10 %, requests queue up: spread leaders, find the client that causes the load, "
            "or raise num.io.threads.",
            each(f"kafka:broker:request_handler_idle:ratio5m{{{BROKER}}}", function="min"),
            unit="percentunit",
        ),
        maximum=1.0,
        steps=low(0.1, 0.3),
    ),
    replace(
        graph(
            "Network thread idle ratio",
            "Normal: above 30 %. Below that, there are too many connections, or too much TLS traffic, for "
            "num.network.threads.",
            each(f"kafka_network_socketserver_networkprocessoravgidle_percent{{{BROKER}}}", function="min"),
            unit="percentunit",
        ),
        maximum=1.0,
        steps=low(0.1, 0.3),
    ),
    graph(
        "Requests in the queue",
        "Requests waiting for a thread. Normal: near 0. At 500 (queued.max.requests), the broker stops reading from "
        "the network.",
        each(f"kafka_network_requestchannel_requestqueuesize{{{BROKER}}}"),
        unit="none",
    ),
    graph(
        "Purgatory size",
        "Produce requests wait for followers, fetches for data. Each request counts once per partition, and for a "
        "short time after it was answered. Normal: steady. If Produce rises, followers are not keeping up.",
        each(f"kafka_server_delayedoperationpurgatory_purgatorysize{{{BROKER}}}", "instance, delayedOperation", "sum"),
        unit="none",
    ),
)

CONNECTIONS = at_width(
    12,
    graph(
        "Connections",
        "Open connections by listener. Normal: steady. If it keeps climbing, a client does not close its connections.",
        each(f"kafka_server_socketservermetrics_connection_count{{{BROKER}}}", "instance, listener", "sum"),
        unit="none",
    ),
    graph(
        "New connections",
        "Connections opened per second. Normal: few. Hundreds mean that a client opens a connection for each message.",
        each(f"kafka_server_socketservermetrics_connection_creation_rate{{{BROKER}}}", "instance, listener", "sum"),
        unit="cps",
    ),
)
