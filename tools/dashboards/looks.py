"""What Grafana would draw in a way that misleads or is cut, in words. Each rule is something that a person once read wrongly."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from tools.dashboards.links import RUNBOOK_LINK
from tools.dashboards.may_be_empty import MAY_BE_EMPTY
from tools.dashboards.queries import panels
from tools.dashboards.screen import FRAME, panel_width, text_width, title_room

Panel = Mapping[str, Any]
COUNTS = {"none", "short"}  # units of what is counted
PER_TIME = {"cps", "cpm"}
MESSAGES = re.compile(r"messages_in|messages_consumed|messagesin")
IDS = re.compile(r"current_leader|currentcontrollerid|currentmetadataversion|brokerstate")
COMPARED = 2  # numbers side by side


def _empty(panel: Panel, reason: str) -> Iterator[str]:
    """Check how a panel looks without data: Grafana gives an empty number the colour of the lowest value, red or green."""
    defaults = panel["fieldConfig"]["defaults"]
    if panel["type"] == "stat":
        nothing = [mapping for mapping in defaults.get("mappings", []) if mapping["options"].get("match") == "null+nan"]
        if not nothing:
            yield "looks like its lowest value when it is empty: it has no mapping for null+nan"
        if text_width(reason) > panel_width(panel["gridPos"]["w"]) - 2 * FRAME:
            yield f"has no room for why it is empty: {reason}"
    if reason and defaults.get("noValue") != reason:
        yield f"may be empty and does not say why: {reason}"


def _title(panel: Panel) -> Iterator[str]:
    """Check that the title is not cut on a small screen."""
    if text_width(panel["title"]) > title_room(panel):
        yield f"its title is cut: {text_width(panel['title']):.0f} pixels, and there are {title_room(panel):.0f}"


def _lines(panel: Panel) -> Iterator[str]:
    """Check a graph."""
    if panel["type"] != "timeseries":
        return
    defaults, legend = panel["fieldConfig"]["defaults"], panel["options"]["legend"]
    custom = defaults["custom"]
    if legend["displayMode"] == "table" and not (legend["placement"] == "right" and legend.get("sortBy")):
        yield "its legend is cut after two lines, and not the ones that matter: put it to the right, sorted"
    if "max" not in defaults and "axisSoftMax" not in custom:
        yield "draws zeros on an axis to 100: it has no axisSoftMax"
    if custom.get("fillOpacity") and "stacking" not in custom:
        yield "its areas cover one another: only stacked ones are filled"
    if "thresholdsStyle" in custom and any(step["color"] == "green" for step in defaults["thresholds"]["steps"][1:]):
        yield "draws a green line where it gets bad: end its thresholds with transparent"
    if any(IDS.search(target["expr"]) for target in panel["targets"]):
        yield "draws ids or states as heights: a state timeline shows them"


def _verdict(panel: Panel) -> Iterator[str]:
    """Check that a number says itself whether it is right."""
    if panel["type"] == "stat" and len(panel["targets"]) >= COMPARED:
        yield "leaves it to the reader to compare its numbers"


def _units(panel: Panel) -> Iterator[str]:
    """Check that events are whole, and messages are called so."""
    for target in panel["targets"]:
        unit = _unit(panel, target["legendFormat"])
        if unit in COUNTS and re.search(r"\b(increase|delta)\(", target["expr"]) and "round(" not in target["expr"]:
            yield f"counts fractions of events: {target['expr']}"
        if unit in PER_TIME and MESSAGES.search(target["expr"]):
            yield f"counts messages in {unit}: use mps or mpm"


def _unit(panel: Panel, column: str) -> Any:
    """Return the unit of a query, which a column of a table may have for itself."""
    return _column(panel, column).get("unit", panel["fieldConfig"]["defaults"].get("unit"))


def _column(panel: Panel, heading: str) -> dict[str, Any]:
    """Return what is special about a column of a table."""
    overrides = panel["fieldConfig"].get("overrides", [])
    found = [
        override["properties"] for override in overrides if override["matcher"] == {"id": "byName", "options": heading}
    ]
    return {part["id"]: part["value"] for properties in found for part in properties}


def _headings(panel: Panel) -> dict[str, str]:
    """Return the headings of a table by the names of its columns."""
    names: dict[str, str] = next(
        transformation["options"]["renameByName"]
        for transformation in panel["transformations"]
        if transformation["id"] == "organize"
    )
    return names


def _table(panel: Panel) -> Iterator[str]:
    """Check the columns of a table: their widths, and the way from an alert to its page."""
    if panel["type"] != "table":
        return
    names = _headings(panel)
    for name, heading in names.items():
        column = _column(panel, heading)
        if column.get("custom.hidden"):
            continue
        if not {"custom.width", "custom.minWidth"} & set(column):
            yield f"its column {heading} is as wide as all others"
        if "noValue" not in column and not column.get("mappings"):
            yield f"an empty cell in its column {heading} has the words of the empty table"
        if name == "alertname" and RUNBOOK_LINK not in str(column.get("links")):
            yield "does not lead from an alert to the page that says what to do"
    for target in panel["targets"][1:]:
        if not target["expr"].endswith("* NaN"):
            yield f"its column {target['legendFormat']} vanishes when it is empty"
    if "alertname" in names and any('alertstate="firing"' in target["expr"] for target in panel["targets"]):
        yield "hides pending alerts"


def _grid(board: Mapping[str, Any]) -> Iterator[str]:
    """Check that panels leave no gap beside them."""
    widths: dict[int, int] = {}
    for panel in panels(board):
        widths[panel["gridPos"]["y"]] = widths.get(panel["gridPos"]["y"], 0) + panel["gridPos"]["w"]
    yield from (f"line {y} of the grid is {width} columns wide, not 24" for y, width in widths.items() if width != 24)


def problems(board: Mapping[str, Any]) -> Iterator[str]:
    """Check how a dashboard looks."""
    yield from _grid(board)
    rules: Iterable[Callable[[Panel], Iterator[str]]] = (_title, _lines, _verdict, _units, _table)
    for panel in panels(board):
        found = list(_empty(panel, MAY_BE_EMPTY.get((board["uid"], panel["title"]), "")))
        found += [problem for rule in rules for problem in rule(panel)]
        yield from (f"{panel['title']}: {problem}" for problem in found)
