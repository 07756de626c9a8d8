"""Get the results of a panel's queries from Prometheus, in the format of page.jsx."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from tools.dashboards import queries
from tools.dashboards.queries import Choices, Source


@dataclass(frozen=True)
class Span:
    """From when until when, and how many points a line may have."""

    start: float
    end: float
    points: int = 240

    @property
    def step(self) -> float:
        """Seconds from one point to the next: at least a scrape."""
        return max(15.0, (self.end - self.start) / self.points)


def read_results(panel: Mapping[str, Any], source: Source, choices: Choices, span: Span) -> list[dict[str, Any]]:
    """Ask all queries of a panel; return the result of each with its series: labels, moments in milliseconds, values (None for NaN)."""
    results = []
    instant = queries.is_instant(panel)
    span = replace(span, points=panel.get("maxDataPoints", span.points))
    expressions = queries.expressions(panel, source, choices, span.step, span.end - span.start)
    for target, expr in zip(panel["targets"], expressions):
        # All at the same moment, as Grafana asks: a table joins the rows of its queries by their time, too.
        answer = source.instant(expr, span.end) if instant else source.range(expr, span.start, span.end, span.step)
        series = [read_series(item["metric"], [item["value"]] if instant else item["values"]) for item in answer]
        results.append({"refId": target["refId"], "instant": instant, "interval": 1000 * span.step, "series": series})
    return results


def read_series(labels: Mapping[str, str], points: list[tuple[float, str]]) -> dict[str, Any]:
    """Return one series. JSON has no NaN and no infinity, and Grafana shows neither."""
    values = [float(value) for _time, value in points]
    return {
        "labels": labels,
        "times": [1000 * float(time) for time, _value in points],
        "values": [value if math.isfinite(value) else None for value in values],
    }


def has_data(results: list[dict[str, Any]]) -> bool:
    """Return whether any query has a current value."""
    return any(series["values"][-1] is not None for result in results for series in result["series"])
