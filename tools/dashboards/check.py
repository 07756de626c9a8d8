"""What is wrong with a dashboard, in words: strict rules of our own, because Grafana takes nearly anything and shows it empty."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence, Set
from typing import Any

from tools.dashboards import looks
from tools.dashboards.links import RUNBOOK_LINK
from tools.dashboards.queries import LABEL_VALUES, VARIABLE, panels

KINDS = {"timeseries", "stat", "table", "bargauge", "state-timeline"}
UNITS = {
    "none",
    "short",
    "percentunit",
    "s",
    "ms",
    "bytes",
    "Bps",
    "cps",
    "cpm",
    "mps",
    "mpm",
    "reqps",
    "iops",
    "suffix:cores",
}
# Signs of a newer schema or of an export, which file provisioning refuses or does not resolve.
FOREIGN = ("id", "elements", "layout", "spec", "metadata", "__inputs", "__requires")
SOURCE = {"type": "prometheus", "uid": "${datasource}"}
BUILT_IN = {"datasource", "__rate_interval", "__interval", "__range", "__url_time_range"}
EVENTS = {"Restarts", "Alerts"}  # on every dashboard
WORDS = {"and", "or", "unless", "bool", "offset", "inf", "nan", "NaN"}
# Prometheus and Alertmanager serve all clusters: their own numbers have no label `cluster`.
WITHOUT_CLUSTER = re.compile(r'prometheus_.*|alertmanager_.*|.*\{[^}]*(job="prometheus"|cluster="")[^}]*\}')
SELECTOR = re.compile(r"([a-zA-Z_:][\w:]*)(\{[^{}]*\})?(\s*\()?")
LEAST_WORDS = 5

Dashboard = Mapping[str, Any]


def _bare(expr: str) -> str:
    """Take off what only looks like a metric: words in quotes, lists of labels, windows, offsets."""
    bare = re.sub(r'(\{[^{}]*\})|"[^"]*"', lambda found: found[1] or " ", expr)
    bare = re.sub(r"\b(by|without|on|ignoring|group_left|group_right)\s*\([^)]*\)", " ", bare)
    bare = re.sub(r"\[[^\]]*\]", " ", bare)
    return re.sub(r"\boffset\s+\w+|\$lines\b", " ", bare)


def selectors(expr: str) -> Iterator[tuple[str, str]]:
    """Go through the metrics of an expression, each with its braces."""
    for name, braces, call in SELECTOR.findall(_bare(expr)):
        if not call and name not in WORDS and not (not braces and re.fullmatch(r"e\d*", name)):
            yield name, braces


def _shape(board: Dashboard) -> Iterator[str]:
    """Check the dashboard itself."""
    for key in FOREIGN:
        if key in board:
            yield f"has {key!r}, which file provisioning does not take"
    if board["schemaVersion"] > 42:
        yield f"schemaVersion {board['schemaVersion']} is above 42"
    if not board.get("description"):
        yield "has no description"
    ids = Counter(panel["id"] for panel in board["panels"])
    yield from (f"id {number} belongs to {count} panels" for number, count in ids.items() if count > 1)
    titles = Counter(panel["title"] for panel in panels(board))
    yield from (f"{count} panels are called {title!r}" for title, count in titles.items() if count > 1)


def _variables(board: Dashboard) -> Iterator[str]:
    """Check the choices at the top: the data source, then the cluster, then the rest, all of them used."""
    listed = board["templating"]["list"]
    if [variable["name"] for variable in listed[:2]] != ["datasource", "cluster"]:
        yield "the first variables are not datasource and cluster"
    used = set(_used(board))
    for variable in _filled(board):
        if variable.get("datasource") != SOURCE:
            yield f"${variable['name']} does not ask ${{datasource}}"
        if not LABEL_VALUES.fullmatch(variable["definition"]):
            yield f"${variable['name']} is not filled by label_values(…)"
        if variable["name"] != "cluster" and 'cluster="$cluster"' not in variable["definition"]:
            yield f"${variable['name']} does not depend on the cluster"
        if variable.get("includeAll") and variable.get("allValue") != ".+":
            yield f"${variable['name']}: all of them also means none: allValue is {variable.get('allValue')}, not .+"
        if variable["name"] not in used:
            yield f"${variable['name']} is not used"
    known = {variable["name"] for variable in listed} | BUILT_IN
    yield from (f"${name} is not defined" for name in sorted(used - known))


def _filled(board: Dashboard) -> list[Mapping[str, Any]]:
    """Return the variables that a query fills."""
    return [variable for variable in board["templating"]["list"] if variable["type"] == "query"]


def _used(board: Dashboard) -> Iterator[str]:
    """Go through the names of the variables that queries use."""
    texts = [target["expr"] for panel in panels(board) for target in panel["targets"]]
    texts += [variable["definition"] for variable in _filled(board)] + [event["expr"] for event in _events(board)]
    return (first or second for text in texts for first, second in VARIABLE.findall(text))


def _events(board: Dashboard) -> list[Mapping[str, Any]]:
    """Return what a query marks on the graphs."""
    return [event for event in board.get("annotations", {}).get("list", []) if not event.get("builtIn")]


def _marks(board: Dashboard, metrics: Set[str]) -> Iterator[str]:
    """Check the marks on the graphs."""
    missing = sorted(EVENTS - {event["name"] for event in _events(board)})
    yield from (f"does not mark {name} on its graphs" for name in missing)
    for event in _events(board):
        if event.get("datasource") != SOURCE:
            yield f"{event['name']}: does not ask ${{datasource}}"
        yield from (f"{event['name']}: {problem}" for problem in _expression(event["expr"], metrics))


def _places(board: Dashboard) -> Iterator[str]:
    """Check that panels lie in the grid and not on one another."""
    taken: dict[tuple[int, int], str] = {}
    for panel in board["panels"]:
        place, title = panel["gridPos"], panel["title"]
        if place["x"] < 0 or place["w"] < 1 or place["h"] < 1 or place["x"] + place["w"] > 24:
            yield f"{title}: does not lie in the 24 columns"
        cells = [(place["x"] + x, place["y"] + y) for x in range(place["w"]) for y in range(place["h"])]
        under = {taken[cell] for cell in cells if cell in taken}
        yield from (f"{title}: lies on {other}" for other in sorted(under))
        taken.update(dict.fromkeys(cells, title))


def _panel(panel: Mapping[str, Any]) -> Iterator[str]:
    """Check what people see of a panel."""
    if panel["type"] not in KINDS:
        yield f"type {panel['type']} is not one of {', '.join(sorted(KINDS))}"
    description = panel.get("description", "")
    if len(description.split()) < LEAST_WORDS or not description.endswith("."):
        yield "its description does not say in a sentence what is normal and what to do"
    if panel["fieldConfig"]["defaults"].get("unit") not in UNITS:
        yield f"unit {panel['fieldConfig']['defaults'].get('unit')} is not one of {', '.join(sorted(UNITS))}"
    if panel.get("datasource") != SOURCE:
        yield "does not ask ${datasource}"
    if not panel["targets"]:
        yield "asks nothing"
    refs = [target.get("refId") for target in panel["targets"]]
    if not all(refs) or len(set(refs)) < len(refs):
        yield f"its refIds are {refs}"


def _target(target: Mapping[str, Any], metrics: Set[str]) -> Iterator[str]:
    """Check one query."""
    if target.get("datasource") != SOURCE:
        yield f"query {target.get('refId')} does not ask ${{datasource}}"
    if bool(target.get("instant")) == bool(target.get("range")):
        yield f"query {target.get('refId')} is not either of a moment or of a span"
    yield from _expression(target["expr"], metrics)


def _expression(expr: str, metrics: Set[str]) -> Iterator[str]:
    """Check one PromQL expression."""
    if re.search(r"\bvector\s*\(", expr):
        yield f"makes a number where there is none: {expr}"
    if re.search(r"\brate\([^()]*\[\d", expr):
        yield f"has a window of its own instead of $__rate_interval: {expr}"
    found = list(selectors(expr))
    if not found:
        yield f"names no metric: {expr}"
    for name, braces in found:
        if name not in metrics:
            yield f"nothing gives {name}"
        if 'cluster="$cluster"' not in braces and not WITHOUT_CLUSTER.fullmatch(name + braces):
            yield f"{name} is not limited to $cluster"


def _menu(board: Dashboard, tags: Set[str]) -> Iterator[str]:
    """Check the way to all dashboards at the top."""
    for link in board.get("links", []):
        if link["type"] != "dashboards" or not set(link["tags"]) <= tags:
            yield f"link {link['title']!r} finds no dashboard"
        if not (link.get("includeVars") and link.get("keepTime")):
            yield f"link {link['title']!r} forgets variables or time"
        if not link.get("asDropdown"):
            yield f"link {link['title']!r} takes a line for its buttons: make it a dropdown"
    if not board.get("links"):
        yield "has no links to the other dashboards"


def _choices(board: Dashboard) -> set[str]:
    """Return the names of the selectors that say what a dashboard is about."""
    return {variable["name"] for variable in board["templating"]["list"]} - {"lines"}


def _clicks(panel: Mapping[str, Any]) -> Iterator[Mapping[str, Any]]:
    """Go through everything in a panel that can be clicked: its own links, those of its lines, and those of its cells."""
    yield from panel.get("links", [])
    yield from panel["fieldConfig"]["defaults"].get("links", [])
    for override in panel["fieldConfig"].get("overrides", []):
        for part in override["properties"]:
            yield from part["value"] if part["id"] == "links" else ()


def _links(board: Dashboard, offered: Mapping[str, set[str]]) -> Iterator[str]:
    """Check that links lead to a dashboard, and keep the time and every choice that it offers too; `offered` are those by uid."""
    for panel in panels(board):
        legends = [target.get("legendFormat", "") for target in panel["targets"]]
        for link in _clicks(panel):
            labels = re.findall(r"\$\{__field\.labels\.(\w+)", link["url"] + link.get("title", ""))
            for label in dict.fromkeys(labels):
                if not all(f"{{{{{label}}}}}" in legend for legend in legends):
                    yield f"{panel['title']}: link {link['title']!r} names {label}, which its legend does not"
            uid = re.match(r"/d/([\w-]+)\?", link["url"])
            if link["url"] == RUNBOOK_LINK:
                continue
            if not uid or uid[1] not in offered:
                yield f"{panel['title']}: link {link['url']} leads nowhere"
                continue
            kept = set(re.findall(r"\$\{(\w+):queryparam\}|var-(\w+)=", link["url"]))
            forgotten = sorted((_choices(board) & offered[uid[1]]) - {first or second for first, second in kept})
            forgotten += [] if "${__url_time_range}" in link["url"] else ["time"]
            if forgotten:
                yield f"{panel['title']}: link {link['url']} forgets {', '.join(forgotten)}"


def _all_of(board: Dashboard, metrics: Set[str]) -> Iterator[str]:
    """Check everything that needs no other dashboard."""
    rules: Iterable[Callable[[Dashboard], Iterator[str]]] = (_shape, _variables, _places, looks.problems)
    for rule in rules:
        yield from rule(board)
    yield from _marks(board, metrics)
    for panel in panels(board):
        for problem in _panel(panel):
            yield f"{panel['title']}: {problem}"
        for target in panel["targets"]:
            for problem in _target(target, metrics):
                yield f"{panel['title']}: {problem}"
    for variable in _filled(board):
        selector = LABEL_VALUES.fullmatch(variable["definition"])
        unknown = [name for name, _braces in selectors(selector[1] if selector else "") if name not in metrics]
        yield from (f"${variable['name']}: nothing gives {name}" for name in unknown)


def problems(boards: Sequence[Dashboard], metrics: Set[str]) -> list[str]:
    """Check all dashboards together; `metrics` are the names that something gives."""
    uids, titles = Counter(board["uid"] for board in boards), Counter(board["title"] for board in boards)
    found = [f"{count} dashboards have the uid {uid}" for uid, count in uids.items() if count > 1]
    found += [f"{count} dashboards are called {title!r}" for title, count in titles.items() if count > 1]
    tags = set.intersection(*(set(board["tags"]) for board in boards))
    offered = {board["uid"]: _choices(board) for board in boards}
    for board in boards:
        lines = [*_all_of(board, metrics), *_menu(board, tags), *_links(board, offered)]
        found += [f"{board['uid']}: {line}" for line in dict.fromkeys(lines)]
    return found
