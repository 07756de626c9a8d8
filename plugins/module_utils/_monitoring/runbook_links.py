# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where the runbook of an alert is: in a panel of the dashboard of runbooks, or in a folder that the user serves."""

from __future__ import annotations

import zlib

DASHBOARD = "kafka-runbooks"
PANEL_IDS = 1_000_000_000


def find_panel_id(alert: str) -> int:
    """Return the id of an alert's panel. It depends only on the name, so a link in an old message survives new alerts."""
    return 1 + zlib.crc32(alert.encode()) % PANEL_IDS


def link_runbook(alert: str, runbook_url: str, dashboard_url: str) -> str:
    """Return the URL of an alert's runbook; empty if neither a folder of runbooks nor Grafana is known."""
    if runbook_url:
        return f"{runbook_url.rstrip('/')}/{alert}.md"
    return f"{dashboard_url.rstrip('/')}/d/{DASHBOARD}?viewPanel={find_panel_id(alert)}" if dashboard_url else ""
