# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The dashboard of runbooks: one text panel for each page of docs/runbooks, and an index."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Collection, Mapping
from typing import Any, TypedDict

from .runbook_links import DASHBOARD, find_panel_id

TITLE = "Kafka runbooks"
FILE = f"{DASHBOARD}.json"
# The panel for an alert that has no runbook, such as one of the user's own.
INDEX_ID = 1
INTRODUCTION = (
    "Each alert of the collection kraftops.kafka has a runbook here. An alert that is not listed comes from other rules.\n\n"
    "Paths that begin with `docs/` are in the installed collection: `ansible-galaxy collection list kraftops.kafka` shows its folder."
)
# Grafana replaces $name, ${name} and [[name]] before it reads the Markdown, and has no escape for them.
VARIABLE = re.compile(r"\$|\[\[")
PARTS = re.compile(
    r"^(?P<indent> *)(?P<fence>```+)[^`\n]*\n(?P<block>.*?)\n *(?P=fence) *$"
    r"|(?P<ticks>`+)(?P<code>.+?)(?P=ticks)"
    r"|\[(?P<words>[^\[\]]+)\]\((?P<target>[^()\s]+)\)"
    r"|(?P<address><https?://[^>\s]+>|https?://[^\s<$]+)"
    r"|(?P<name>\b[A-Z][a-z]+[A-Z]\w+)"
    r"|\\?(?P<sign>[<$]|\[(?=\[))",
    re.MULTILINE | re.DOTALL,
)
# The height of a panel is in units of 38 pixels. A line of text takes about 0.6 of them.
UNITS_PER_LINE = 0.6
LINE_WIDTH = 140


class TextPanel(TypedDict):
    """A text panel in Grafana's JSON."""

    id: int
    type: str
    title: str
    gridPos: dict[str, int]
    options: dict[str, str]


def link_panel(panel: Any, root_path: str = "") -> str:
    """Return the address of a panel within Grafana. Versions 11 to 13 all take a plain id for `viewPanel`."""
    return f"{root_path}/d/{DASHBOARD}?viewPanel={panel}"


def build_dashboard(runbooks: Mapping[str, str], root_path: str) -> dict[str, Any]:
    """Return the dashboard for the Markdown of each alert; `root_path` is the path of Grafana's URL."""
    alerts = sorted(runbooks)
    index = " · ".join(f"[{alert}]({link_panel(find_panel_id(alert), root_path)})" for alert in alerts)
    panels = [_build_panel(INDEX_ID, "All runbooks", f"{INTRODUCTION}\n\n{index}\n", 0)]
    for alert in alerts:
        page = runbooks[alert].removeprefix(f"# {alert}\n").lstrip("\n")
        content = convert_page(page, runbooks.keys() - {alert}, root_path)
        above = panels[-1]["gridPos"]
        panels.append(_build_panel(find_panel_id(alert), alert, content, above["y"] + above["h"]))
    return {
        "uid": DASHBOARD,
        "title": TITLE,
        "description": "What each alert means, and what to do.",
        "tags": ["kafka", "kraftops"],
        "editable": False,
        "schemaVersion": 39,
        "timepicker": {"hidden": True},
        "templating": {"list": []},
        "links": [
            {"type": "dashboards", "title": "Kafka dashboards", "tags": ["kafka", "kraftops"], "asDropdown": True}
        ],
        "panels": panels,
    }


def _build_panel(number: int, title: str, content: str, top: int) -> TextPanel:
    visible = re.sub(r"\]\([^()]*\)", "", content)
    lines = sum(1 + len(line) // LINE_WIDTH for line in visible.splitlines())
    return {
        "id": number,
        "type": "text",
        "title": title,
        "gridPos": {"x": 0, "y": top, "w": 24, "h": 2 + round(lines * UNITS_PER_LINE)},
        "options": {"mode": "markdown", "content": content},
    }


def convert_page(page: str, alerts: Collection[str], root_path: str) -> str:
    """Return Markdown that a text panel shows as it is written, with links to the panels of other `alerts`."""

    def convert(part: re.Match[str]) -> str:
        if part["fence"] and VARIABLE.search(part["block"]):
            block = "\n".join(line.removeprefix(part["indent"]) for line in part["block"].splitlines())
            return f"{part['indent']}<pre><code>{_encode(block)}</code></pre>"
        if part["ticks"] and VARIABLE.search(part["code"]):
            in_table = page[page.rfind("\n", 0, part.start()) + 1 :].startswith("|")
            code = part["code"].replace("\\|", "|") if in_table else part["code"]
            return f"<code>{_encode(' '.join(line.strip() for line in code.splitlines()))}</code>"
        if part["target"]:
            return _convert_link(convert_page(part["words"], (), root_path), part["target"], alerts, root_path)
        if part["name"] and part["name"] in alerts:
            return _convert_link(part["name"], f"{part['name']}.md", alerts, root_path)
        # Grafana would take <address> for HTML.
        return _encode(part["sign"]) if part["sign"] else part[0]

    return PARTS.sub(convert, page)


def _convert_link(words: str, target: str, alerts: Collection[str], root_path: str) -> str:
    """Return a link that works in Grafana; a page that Grafana does not have is named instead."""
    if "://" in target:
        return f"[{words}]({target})"
    if target.startswith("#"):
        return words
    alert = target.partition("#")[0].removeprefix("./").removesuffix(".md")
    if alert in alerts:
        return f"[{words}]({link_panel(find_panel_id(alert), root_path)})"
    return f"{words} (`{posixpath.normpath(f'docs/runbooks/{target}')}` in the collection)"


def _encode(text: str) -> str:
    """Return text as HTML in which neither Grafana nor Markdown finds anything to replace."""
    return re.sub(r"[^A-Za-z0-9 ]", lambda sign: f"&#{ord(sign[0])};", text)
