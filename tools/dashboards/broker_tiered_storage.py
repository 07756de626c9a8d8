"""Brokers: the panels for tiered storage."""

from __future__ import annotations

from tools.dashboards.broker_requests import BROKER, each
from tools.dashboards.panels import RATE, Query, at_width, graph

REMOTE = "kafka_server_brokertopicmetrics_remote"


def _rate(name: str, legend: str, factor: str = "") -> Query:
    """Query the rate of a counter of each broker."""
    return Query(
        f"sum by (instance) (rate({REMOTE}{name}_total{{{BROKER}}}[{RATE}])){factor}", f"{{{{instance}}}} {legend}"
    )


TIERED_STORAGE = at_width(
    8,
    graph(
        "Copy lag",
        "Closed segments that each broker has not copied to remote storage yet. Normal: falls back to 0. The broker "
        "keeps them on its disk until they are copied.",
        each(f"{REMOTE}copylagbytes{{{BROKER}}}"),
        unit="bytes",
    ),
    graph(
        "Remote storage: traffic",
        "What each broker copies to remote storage, and fetches from it for consumers that read old messages. Normal: "
        "over hours, as much is copied as producers write to tiered topics.",
        _rate("copybytes", "copied"),
        _rate("fetchbytes", "fetched"),
        unit="Bps",
    ),
    graph(
        "Remote storage: errors per minute",
        "Failed attempts to copy, fetch and delete segments. Normal: 0. The broker's log has the plug-in's error.",
        _rate("copyerrors", "copy", " * 60"),
        _rate("fetcherrors", "fetch", " * 60"),
        _rate("deleteerrors", "delete", " * 60"),
        unit="cpm",
    ),
)
