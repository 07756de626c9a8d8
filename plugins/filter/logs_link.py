# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: logs_link."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from typing import Any

DOCUMENTATION = r"""
name: logs_link
short_description: Add links to a log search to a dashboard
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - In the collection's dashboards, each series of a node links to the event counts of that node. This adds a second link, to their text.
  - Without a URL, the dashboard is returned unchanged.
positional: url
options:
  _input:
    description: The JSON of a dashboard.
    type: str
    required: true
  url:
    description: The URL, with Grafana's placeholders such as C(${__field.labels.instance}) and C(${__from:date:iso}).
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show a dashboard with links to a log search
  ansible.builtin.debug:
    msg: "{{ lookup('ansible.builtin.file', 'kafka-overview.json', rstrip=False) | kraftops.kafka.logs_link('https://logs.example.com/') }}"
"""

RETURN = r"""
_value:
  description: The JSON of the dashboard.
  type: str
"""

COUNTED = "/d/kafka-logs?"
TITLE = "Search the logs of ${__field.labels.instance}"


def logs_link(content: str, url: str) -> str:
    """Add a link after each one that leads to the event counts of a node."""
    if not url:
        return content
    board = json.loads(content)
    for panel in _panels(board.get("panels", [])):
        links = panel.get("fieldConfig", {}).get("defaults", {}).get("links", [])
        if any(link["url"].startswith(COUNTED) for link in links):
            links.append({"title": TITLE, "url": str(url), "targetBlank": True})
    return json.dumps(board, indent=2, ensure_ascii=False) + "\n"


def _panels(panels: list[dict[str, Any]]) -> Iterator[dict[str, Any]]:
    """Yield all panels, including those in collapsed rows."""
    for panel in panels:
        yield panel
        yield from _panels(panel.get("panels", []))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"logs_link": logs_link}
