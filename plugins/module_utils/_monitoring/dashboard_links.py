# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Complete the links of a dashboard that depend on the inventory: to a search of the logs, and to the runbooks."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Any

from .runbook_dashboard import INDEX_ID, link_panel
from .runbook_links import find_panel_id, link_runbook

COUNTED = "/d/kafka-logs?"
LOGS_TITLE = "Search the logs of ${__field.labels.instance}"
# A link cannot compute a panel's id. So a table of alerts has their names twice, and this hidden column maps them to the ids.
RUNBOOK_COLUMN = "Runbook"
RUNBOOK_LINK = link_panel(f"${{__data.fields.{RUNBOOK_COLUMN}.text}}")
# Copies of the first release's dashboards, in grafana_content_dir, have this link and no such column.
FORMER_LINK = re.compile(r"https://.*/kraftops\.kafka/blob/main/docs/runbooks/\$\{__value\.raw\}\.md")


def walk_mappings(value: Any) -> Iterator[dict[str, Any]]:
    """Yield every mapping in JSON data, the outer ones first."""
    if isinstance(value, dict):
        yield value
    for inner in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from walk_mappings(inner)


def link_logs(board: dict[str, Any], url: str) -> None:
    """Add a link to `url` after each one that leads to the event counts of a node."""
    for panel in _walk_panels(board):
        links = ((panel.get("fieldConfig") or {}).get("defaults") or {}).get("links") or []
        if any(link.get("url", "").startswith(COUNTED) for link in links):
            links.append({"title": LOGS_TITLE, "url": url, "targetBlank": True})


def _walk_panels(parent: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield all panels, including those in collapsed rows."""
    for panel in parent.get("panels") or []:
        yield panel
        yield from _walk_panels(panel)


def link_runbooks(board: dict[str, Any], alerts: Iterable[str], runbook_url: str) -> None:
    """Let the tables of alerts lead to the panels of `alerts`, or to the pages below `runbook_url` if it is set."""
    page = link_runbook("${__value.raw}", runbook_url, "")
    ids = {alert: {"text": str(find_panel_id(alert))} for alert in sorted(alerts)}
    for part in walk_mappings(board):
        if part.get("url") == RUNBOOK_LINK:
            part["url"] = page or RUNBOOK_LINK
        elif FORMER_LINK.fullmatch(str(part.get("url"))):
            part["url"] = page or link_panel(INDEX_ID)
        elif not page and part.get("matcher") == {"id": "byName", "options": RUNBOOK_COLUMN}:
            for setting in (setting for setting in part["properties"] if setting["id"] == "mappings"):
                others = [mapping for mapping in setting["value"] if mapping["type"] != "value"]
                setting["value"] = [{"type": "value", "options": ids}, *others]
