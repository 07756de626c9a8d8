"""The parts of a dashboard as plain data. `classic` turns them into Grafana's JSON."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace

Steps = tuple[tuple[str, float], ...]  # (colour, from this value on); green below the first step
BELOW = float("-inf")  # as the first step: the colour of everything below the second one
States = Mapping[str, tuple[str, str]]  # value: (word, colour)

CLUSTER = 'cluster="$cluster"'
RATE = "$__rate_interval"
CORES = "suffix:cores"  # a unit; `none` is for whole numbers
PLAIN: Steps = (("text", BELOW),)  # no verdict
BAD: Steps = (("red", 1.0),)
WARN: Steps = (("orange", 1.0),)


def low(red: float, orange: float) -> Steps:
    """Return colours for a value that is bad when low."""
    return (("red", BELOW), ("orange", red), ("green", orange))


def high(orange: float, red: float) -> Steps:
    """Return colours for a value that is bad when high."""
    return (("orange", orange), ("red", red))


@dataclass(frozen=True)
class Query:
    """One PromQL expression; `legend` names its series, or the column of a table (without a legend, the column is hidden)."""

    expr: str
    legend: str = ""
    unit: str = ""  # of a table's column
    steps: Steps = ()  # colours of a table's column
    states: States = field(default_factory=dict)  # words for the values of a table's column
    past: bool = False  # the day before, drawn behind the other lines


@dataclass(frozen=True)
class Panel:
    """One panel: its content and its size (the grid has 24 columns)."""

    title: str
    description: str
    queries: tuple[Query, ...]
    kind: str = "timeseries"
    unit: str = "short"
    width: int = 12
    height: int = 7
    steps: Steps = ()
    decimals: int | None = None
    stack: bool = False
    extreme: bool = True  # the legend of a wide graph also shows the highest value, or the lowest if low is bad
    minimum: float | None = 0
    maximum: float | None = None
    text: str = "value"  # of a stat: value, name
    missing: tuple[str, str] = ("not known", "orange")  # of a stat: text and colour if there is no data
    states: States = field(default_factory=dict)  # text for values; of a table: for the values of its labels
    labels: tuple[tuple[str, str], ...] = ()  # of a table: (label, heading)
    lines: str = (
        ""  # of a table: a query with one series per row, whichever columns have data; default: the first column
    )
    sort: tuple[str, ...] = ()  # of a table: headings to sort by, ascending; default: the first value, descending
    details: str = ""  # uid of the dashboard with the details
    lowest: bool = False  # of a graph without thresholds: low values are bad
    limited: bool = False  # of a graph: show only the largest lines, whatever its legend names
    axis: str = ""  # of a graph: the text along its axis
    points: int | None = None  # of a graph: about how many points a line has; default: one for each pixel

    @property
    def instant(self) -> bool:
        """Whether it shows one moment only."""
        return self.kind in ("stat", "table", "bargauge")

    @property
    def low_is_bad(self) -> bool:
        """Whether the lowest values are those to look at."""
        if self.lowest:
            return True
        return bool(self.steps) and self.steps[0] == ("red", BELOW) and self.steps[-1][0] == "green"


@dataclass(frozen=True)
class Row:
    """A heading and the panels below it, from left to right; no heading if the title is empty."""

    title: str
    panels: tuple[Panel, ...]


@dataclass(frozen=True)
class Variable:
    """A selector at the top of the dashboard, filled by a query."""

    name: str
    label: str
    query: str
    many: bool = False


@dataclass(frozen=True)
class Event:
    """An annotation on all graphs of a dashboard; `title` may contain labels, like a legend."""

    name: str
    expr: str
    title: str
    color: str
    at_value: bool = (
        False  # the value is the time (in milliseconds); otherwise the event lasts while the value is above 0
    )
    shown: bool = True  # by default; can be switched on and off at the top


@dataclass(frozen=True)
class Dashboard:
    """A dashboard: its selectors and its rows, from top to bottom."""

    uid: str
    title: str
    description: str
    rows: tuple[Row, ...]
    variables: tuple[Variable, ...] = ()
    events: tuple[Event, ...] = ()
    node_logs: bool = True  # lines of a node link to that node's logs


def graph(title: str, description: str, *queries: Query, unit: str = "short", width: int = 12) -> Panel:
    """Draw lines over time."""
    return Panel(title, description, queries, unit=unit, width=width)


def number(title: str, description: str, expr: str, unit: str = "none", steps: Steps = (), width: int = 4) -> Panel:
    """Show one number, coloured by its thresholds."""
    return Panel(title, description, (Query(expr),), kind="stat", unit=unit, width=width, height=3, steps=steps)


def table(title: str, description: str, labels: tuple[tuple[str, str], ...], *queries: Query) -> Panel:
    """Show one row per set of labels, and one column per query."""
    return Panel(title, description, queries, kind="table", width=24, labels=labels)


def timeline(title: str, description: str, query: Query, states: States) -> Panel:
    """Show the state of each series over time; a value without a text is shown as a number, in its own colour."""
    return Panel(title, description, (query,), kind="state-timeline", unit="none", minimum=None, states=states)


def at_width(width: int, *panels: Panel) -> tuple[Panel, ...]:
    """Return the panels with a different width."""
    return tuple(replace(panel, width=width) for panel in panels)


def with_yesterday(panel: Panel) -> Panel:
    """Add what the same queries showed a day ago."""
    past = [
        replace(
            query,
            expr=re.sub(r"(\{[^{}]*\})", r"\1 offset 1d", query.expr),
            legend=f"{query.legend}, yesterday",
            past=True,
        )
        for query in panel.queries
    ]
    return replace(panel, queries=(*panel.queries, *past))


def choice(name: str, label: str, query: str) -> Variable:
    """Return a selector for several values, with all of them selected by default."""
    return Variable(name, label, query, many=True)


CLUSTERS = Variable("cluster", "Cluster", 'label_values(up{job="kafka"}, cluster)')
TOPICS = choice("topic", "Topic", f"label_values(kafka:topic:partitions{{{CLUSTER}}}, topic)")
GROUPS = choice("group", "Consumer group", f"label_values(kafka:group_topic:lag{{{CLUSTER}}}, consumergroup)")
BROKERS = choice("broker", "Broker", f'label_values(up{{job="kafka", {CLUSTER}, role=~"broker|combined"}}, instance)')
HOSTS = choice("host", "Host", f'label_values(up{{job="node", {CLUSTER}}}, instance)')

RESTARTS = Event(
    "Restarts",
    f'max by (instance) (process_start_time_seconds{{job="kafka", {CLUSTER}}}) * 1000',
    "{{instance}} started",
    "blue",
    at_value=True,
)
ALERTS = Event(
    "Alerts",
    f'max by (alertname) (ALERTS{{{CLUSTER}, alertstate="firing", severity=~"critical|warning"}})',
    "{{alertname}}",
    "red",
)
# A rolling restart silences each node during its turn, so a restart within a silence was planned.
SILENCES = Event("Silences", 'max(alertmanager_silences{state="active"})', "Alerts are silenced", "purple", shown=False)
LEVEL_CHANGES = Event(
    "Log levels",
    f"max by (instance, logger, level) (kafka_log_level_temporary_until_seconds{{{CLUSTER}}})",
    "{{instance}} logs {{logger}} at {{level}}",
    "orange",
)
EVENTS = (RESTARTS, ALERTS, SILENCES)
