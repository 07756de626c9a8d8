# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: logs_link."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.dashboard_links import link_logs
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.dashboards import write_dashboard

DOCUMENTATION = r"""
name: _logs_link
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


def logs_link(content: str, url: str) -> str:
    """Add a link after each one that leads to the event counts of a node."""
    if not url:
        return content
    board = json.loads(content)
    link_logs(board, str(url))
    return write_dashboard(board)


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_logs_link": logs_link}
