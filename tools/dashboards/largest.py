"""Limit a graph or a list of bars to its largest series. `classic` passes every panel through `limit_lines`."""

from __future__ import annotations

import re
from dataclasses import replace

from tools.dashboards.panels import Panel, Query
from tools.dashboards.trouble import STALLED

# The values of the selector $lines; the first is the default.
LINES = ("20", "40", "100", "200")
# A legend with one of these labels can have many lines on a cluster of three nodes.
NUMEROUS = {"topic", "partition", "consumergroup", "user", "client_id", "request", "device", "file", "delayedOperation"}
NUMEROUS |= {"connector"}
# Prometheus computes every series at every point before it can drop any, so the points of a line decide what a long range costs.
POINTS, POINTS_BY_PARTITION = 240, 100
BY_PARTITION = re.compile(r"kafka:\w*partition:|kafka_log_log_size")


def _list_labels(query: Query) -> list[str]:
    return re.findall(r"\{\{(\w+)\}\}", query.legend)


def is_limited(panel: Panel) -> bool:
    """Return whether a panel could have too many lines or bars."""
    labels = {label for query in panel.queries for label in _list_labels(query)}
    return panel.kind in ("timeseries", "bargauge") and (panel.limited or bool(labels & NUMEROUS))


def _select(query: Query, shares: int, lowest: bool) -> str:
    """Return the series to draw. With `@ end()`, Prometheus selects once and not at each point, so even ties add no lines."""
    # A factor does not change the ranking, but it shuffles the series, so that ties would fall differently in each query.
    history = f"({query.expr.removesuffix(' * 60')})[$__range:$__interval] @ end()"
    rank = f"-min_over_time({history})" if lowest else f"max_over_time({history})"
    labels = _list_labels(query)
    if "consumergroup" in labels:
        # Each stalled group gets one place, but together at most half, so that abandoned groups cannot hide the largest. The smallest
        # come first, because nothing else would show them.
        worst = f"topk by (consumergroup) (1, sum by ({', '.join(labels)}) ({STALLED}))"
        rank = f"bottomk($lines / {2 * shares}, {worst}) + inf or {rank}"
    return f"topk($lines / {shares}, {rank})"


def limit_lines(panel: Panel) -> Panel:
    """Return a panel whose queries together have at most $lines series, and which says so."""
    if not is_limited(panel):
        return panel
    more = "The selectors at the top show more or others."
    if panel.instant:
        (bars,) = panel.queries
        bars = replace(bars, expr=f"sort_desc(topk($lines, {bars.expr}))")
        return replace(panel, queries=(bars,), description=f"{panel.description} Only the largest are shown. {more}")

    # The most detailed query selects for all, so that lines that are meant to be compared appear together.
    leading = max(panel.queries, key=lambda query: len(_list_labels(query)))
    selected = _select(leading, len(panel.queries), panel.low_is_bad)
    queries = tuple(
        replace(query, expr=f"({query.expr}) and on ({', '.join(_list_labels(query))}) {selected}")
        for query in panel.queries
    )
    which = "lowest" if panel.low_is_bad else "largest"
    axis, note = f"{which} only", f"Only the lines with the {which} values in the time range are shown."
    if STALLED in selected:
        axis = f"{which} + stalled"
        note += " Stalled groups take up to half of the places, and the table Stalled groups lists them all."
    points = POINTS_BY_PARTITION if BY_PARTITION.search(leading.expr) else POINTS
    return replace(panel, queries=queries, description=f"{panel.description} {note} {more}", axis=axis, points=points)
