"""The checker finds what Grafana would draw in a way that misleads or is cut: each rule is broken once."""

from __future__ import annotations

import copy
from collections.abc import Callable
from typing import Any

import pytest

from tools.dashboards import looks, queries, screen

BOARDS = {one["uid"]: one for one in queries.dashboards()}
OVERVIEW, CONSUMERS, KRAFT, LOGS = "kafka-overview", "kafka-consumers", "kafka-kraft", "kafka-logs"
Panel = dict[str, Any]


def panel(board: dict[str, Any], title: str) -> Panel:
    """One panel of a dashboard."""
    return next(one for one in queries.panels(board) if one["title"] == title)


def defaults(key: str, value: Any) -> Callable[[Panel], None]:
    """Return what sets something of all fields of a panel."""
    return lambda one: one["fieldConfig"]["defaults"].__setitem__(key, value)


def custom(key: str, value: Any) -> Callable[[Panel], None]:
    """Return what sets something of the lines of a graph."""
    return lambda one: one["fieldConfig"]["defaults"]["custom"].__setitem__(key, value)


def without(key: str) -> Callable[[Panel], None]:
    """Return what takes something from the lines of a graph."""
    return lambda one: one["fieldConfig"]["defaults"]["custom"].pop(key)


def expr(value: str, target: int = 0) -> Callable[[Panel], None]:
    """Return what sets a query."""
    return lambda one: one["targets"][target].__setitem__("expr", value)


def place(**values: int) -> Callable[[Panel], None]:
    """Return what moves or resizes a panel."""
    return lambda one: one["gridPos"].update(values)


def legend(key: str, value: Any) -> Callable[[Panel], None]:
    """Return what sets something of the legend."""
    return lambda one: one["options"]["legend"].__setitem__(key, value)


def plain_columns(one: Panel) -> None:
    """Take away what is special about the columns of a table."""
    one["fieldConfig"]["overrides"] = []


def green_above(one: Panel) -> None:
    """Let the thresholds end in green."""
    one["fieldConfig"]["defaults"]["thresholds"]["steps"][-1]["color"] = "green"


LOW = 'increase(kafka_gone{cluster="$cluster"}[1h])'
SPOILT: list[tuple[str, str, Callable[[Panel], None], str]] = [
    (OVERVIEW, "Offline partitions", defaults("mappings", []), "looks like its lowest value when it is empty"),
    (
        CONSUMERS,
        "Nearest to data loss",
        defaults("noValue", ""),
        "may be empty and does not say why: no risk known",
    ),
    (CONSUMERS, "Nearest to data loss", place(w=2), "has no room for why it is empty: no risk known"),
    (
        OVERVIEW,
        "Alerts",
        defaults("noValue", "No data"),
        "may be empty and does not say why: No alert is pending or firing",
    ),
    (OVERVIEW, "Offline partitions", place(w=3), "its title is cut: 115 pixels, and there are 66"),
    (OVERVIEW, "Offline partitions", lambda one: one.__setitem__("links", [{}]), "its title is cut"),
    (OVERVIEW, "Message in per second", legend("placement", "bottom"), "its legend is cut after two lines"),
    (OVERVIEW, "Message in per second", legend("sortBy", None), "not the ones that matter"),
    (OVERVIEW, "Message in per second", without("axisSoftMax"), "draws zeros on an axis to 100"),
    (OVERVIEW, "Message in per second", custom("fillOpacity", 10), "its areas cover one another"),
    (OVERVIEW, "Free space for data", green_above, "draws a green line where it gets bad"),
    (KRAFT, "Epoch", expr("kafka_server_raftmetrics_current_leader"), "draws ids or states as heights"),
    (OVERVIEW, "Brokers", lambda one: one["targets"].append(one["targets"][0]), "leaves it to the reader to compare"),
    (OVERVIEW, "Unclean elections, 1 h", expr(LOW), f"counts fractions of events: {LOW}"),
    (LOGS, "Noisiest loggers", expr(f"topk(20, {LOW})"), f"counts fractions of events: topk(20, {LOW})"),
    (OVERVIEW, "Message in per second", defaults("unit", "cps"), "counts messages in cps: use mps or mpm"),
    (OVERVIEW, "Alerts", plain_columns, "does not lead from an alert to the page that says what to do"),
    (OVERVIEW, "Alerts", plain_columns, "its column Alert is as wide as all others"),
    (OVERVIEW, "Alerts", plain_columns, "an empty cell in its column Where has the words of the empty table"),
    (OVERVIEW, "Alerts", expr('ALERTS{alertstate="firing"}'), "hides pending alerts"),
    (CONSUMERS, "Groups and topics", expr("a", 6), "its column Time to drain vanishes when it is empty"),
]


@pytest.mark.parametrize(("uid", "title", "spoil", "expected"), SPOILT, ids=[case[3] for case in SPOILT])
def test_what_misleads_is_found(uid: str, title: str, spoil: Callable[[Panel], None], expected: str) -> None:
    board = copy.deepcopy(BOARDS[uid])
    assert list(looks.problems(board)) == []
    spoil(panel(board, title))
    assert [line for line in looks.problems(board) if line.startswith(f"{title}: ") and expected in line]


def test_a_gap_in_the_grid_is_found() -> None:
    board = copy.deepcopy(BOARDS[OVERVIEW])
    place(w=3)(panel(board, "Targets down"))
    assert "line 0 of the grid is 23 columns wide, not 24" in looks.problems(board)


@pytest.mark.parametrize(("window", "lines"), [(screen.SMALL, 16), (screen.LARGE, 24)])
def test_lines_of_a_window(window: screen.Size, lines: int) -> None:
    assert screen.lines_on(window) == lines


def test_a_title_is_measured_as_the_font_has_it() -> None:
    """Within a letter of Inter Medium at 14 pixels."""
    measured = {"Offline partitions": 115, "Partitions that lag does not see": 211, "Unclean elections, 1 h": 149}
    assert {text: round(screen.text_width(text)) for text in measured} == pytest.approx(measured, abs=4)


def test_a_legend_shows_whole_lines() -> None:
    beside = panel(BOARDS[OVERVIEW], "Message in per second")
    below = panel(BOARDS[OVERVIEW], "Produce, 99th percentile")
    assert (screen.legend_lines(beside), screen.legend_lines(below)) == (7, 3)
